// A program that uses every export, option, member and field of `netsplit/testing`. It runs, and its types are checked.
import { simulate } from "netsplit/testing";

/** @param {unknown} found @param {unknown} expected */
function same(found, expected) {
  if (JSON.stringify(found) !== JSON.stringify(expected)) throw new Error(`${JSON.stringify(found)} is not ${expected}`);
}

/** @param {import("netsplit/testing").Cluster} cluster */
async function withFaults(cluster) {
  /** @type {import("netsplit/testing").Reply} */
  const reply = await cluster.ask("put z 7", { client: "client 2", of: await cluster.one("leader") });
  same([reply.outcome, reply.name, reply.request], ["ok", "client 2", "put z 7"]);
  for (const number of [reply.client, reply.n, reply.process]) same(typeof number, "number");
  same(reply.latency, (Number(reply.returned_us) - reply.invoked_us) / 1e6);
  same((await cluster.ask("get z")).response, "7");
  /** @type {import("netsplit/testing").FieldValue} */
  const term = cluster.field("S1", "term");
  same([typeof term, cluster.all("follower").length], ["number", 4]);

  cluster.crash("S1");
  cluster.restart("S1");
  cluster.pause("S2");
  cluster.resume("S2");
  cluster.partition("S1", "S2");
  cluster.partition(["S3"]);
  cluster.heal();
  cluster.act({ crash: "S4" });
  cluster.act('{ restart = "S4" }');
  await cluster.run("2 s");
  same(typeof (await cluster.within("5 s", "service = idle")), "number");
  await cluster.throughout("100 ms", "service = idle");
  const { state, harm, headline, reason } = cluster.service();
  same([state, harm, typeof headline, typeof reason], ["idle", false, "string", "string"]);
  same(cluster.link().startsWith("https://course.example/"), true);
  same(cluster.lab.scenario()?.id, "raft/play");
}

/** @type {import("netsplit/testing").Options} */
const options = { seeds: 2, size: 5, clients: 2, traffic: false, settings: { pre_vote: true }, base: "https://course.example/" };
await simulate("raft/play", options, withFaults);

const allow = ["election-safety", "log-matching", "leader-completeness", "state-machine-safety"];
for (const seed of [7, 7n, "7"]) {
  await simulate("raft/play", { seed, servers: 3, traffic: false, broken: ["no_self_vote"], allow }, ({ lab }) => {
    same(lab.verdicts().find(({ property }) => property === "election-safety")?.status, "violated");
  });
}

await simulate("clock/play", (cluster) => {
  const first = cluster.event("S1");
  const second = cluster.send("S1", "S2");
  same([cluster.order(first, second), cluster.order(second, first), cluster.order(first, first)], ["before", "after", "same"]);
});
