// Two tests for each of the four main systems. After `make package`, run `npm install && npm test` in this folder.
import assert from "node:assert/strict";
import { test } from "node:test";
import { simulate } from "netsplit/testing";

const seeds = 10;

test("a minority cannot commit", () =>
  simulate("raft/play", { seeds }, async (cluster) => {
    cluster.partition(await cluster.one("leader"), await cluster.one("follower"), "client 1");
    assert.equal((await cluster.ask("put z 7")).outcome, "unknown");
  }));

test("a write survives its leader", () =>
  simulate("raft/play", { seeds }, async (cluster) => {
    await cluster.ask("put z 7");
    cluster.crash(await cluster.one("leader"));
    assert.equal((await cluster.ask("get z")).response, "7");
  }));

test("the storage rejects the late write of a paused holder", () =>
  simulate("lock/play", { seeds, broken: ["write_without_recheck"], allow: ["exclusion-by-belief"] }, async (cluster) => {
    const holder = await cluster.one("holder");
    cluster.pause(holder);
    await cluster.run("30 s");
    cluster.resume(holder);
    await cluster.within("5 s", "Storage.rejected = 1");
  }));

test("a crashed holder's lock is freed", () =>
  simulate("lock/play", { seeds }, async (cluster) => {
    cluster.crash(await cluster.one("holder"));
    await cluster.within("15 s", "1 client with role = holder");
  }));

test("two events are concurrent", () =>
  simulate("clock/play", { seeds }, (cluster) => {
    assert.equal(cluster.order(cluster.event("S1"), cluster.event("S2")), "concurrent");
  }));

test("a message orders two events", () =>
  simulate("clock/play", { seeds }, async (cluster) => {
    const sent = cluster.send("S1", "S2");
    await cluster.run("1 s");
    assert.equal(cluster.order(sent, cluster.event("S2")), "before");
  }));

for (const { ttl, limit } of [
  { ttl: "60 s", limit: "170 s" },
  { ttl: "5 s", limit: "115 s" },
]) {
  test(`with a TTL of ${ttl}, a failover takes under ${limit}`, () =>
    simulate("router/play", { seeds, settings: { ttl_us: ttl } }, async (cluster) => {
      cluster.crash("Virginia");
      await cluster.within("10 s", "not service = up");
      await cluster.within(limit, "service = up");
    }));
}
