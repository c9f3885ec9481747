// The words with which a page sets a figure's settings, read against the names of real runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { headless } from "../../support/headless.mjs";
import { importFromPage } from "../../support/in-node.mjs";

const { isWrongOutput, readSetting, settingsIn } = await importFromPage([
  "entries/embed/figure-values.ts",
  "entries/host-page/source-settings.ts",
]);
const { Lab } = await headless();

const namesOf = (system) => Lab.open({ scenario: `${system}/play` }).value.figureNames();

function read(system, words) {
  const { setting, value, mistake } = readSetting(words, namesOf(system));
  return mistake ?? [setting.name, value];
}

test("a value is read in the unit that a person writes", () => {
  assert.deepEqual(read("router", "ttl=60s"), ["ttl", 60_000_000]);
  assert.deepEqual(read("router", "TTL=2 min"), ["ttl", 120_000_000]);
  assert.deepEqual(read("router", "ttl_us=0"), ["ttl", 0]);
  assert.deepEqual(read("router", "check-interval=1.1 s"), ["check_interval", 1_100_000]);
  assert.deepEqual(read("router", "healthy_percent=95%"), ["healthy_percent", 95]);
  assert.deepEqual(read("router", "policy=Weighted"), ["policy", 3]);
  assert.deepEqual(read("rpc", "loss=30 %"), ["loss", 300_000]);
  assert.deepEqual(read("rpc", "backoff=full jitter"), ["backoff", 3]);
  assert.deepEqual(read("rpc", "budget_retry=0.5"), ["budget_retry", 500]);
  assert.deepEqual(read("rpc", "no-key=on"), ["no_key", 1]);
  assert.deepEqual(read("lock", "fencing=false"), ["fencing", 0]);
  assert.deepEqual(read("lock", "lease= s"), ["lease", null]);
});

test("a wrong name or value is explained with what is possible", () => {
  assert.match(
    read("router", "tll=60 s"),
    /^There is no setting "tll"\. The settings are: .*\bttl\b.* rules are: .*fails_closed/,
  );
  assert.match(read("router", "ttl=60"), /^ttl needs a number with one of these units: s, ms/);
  assert.match(read("router", "ttl=60 constructor"), /needs a number/);
  assert.match(read("router", "ttl="), /needs a number/);
  assert.equal(read("router", "ttl=-1 s"), "ttl must be from 0 s to 86400 s.");
  assert.match(read("router", "policy=nearest"), /^policy must be one of: latency, geolocation, /);
  assert.equal(read("rpc", "loss=101%"), "loss must be from 0 % to 100 %.");
  assert.equal(read("rpc", "retries=1.5"), "retries must be a whole number from 0 to 999.");
  assert.equal(read("store", "w=2 s"), "w must be a whole number from 1 to 100.");
  assert.equal(read("lock", "fencing=maybe"), "fencing must be one of: off, on.");
});

test("before the lab has loaded, no output that it knows is called wrong", () => {
  const lab = Lab.open({ scenario: "raft/play" }).value;
  const isWrong = (name) => isWrongOutput(name, lab.figureNames(), ["leader"]);
  for (const name of ["outage", "leader", "leader.term", "S1.term", "servers.term", "operations ok", "event raft.becomes-leader"])
    assert.deepEqual([isWrong(name), lab.output(name) === null], [false, false], name);
  for (const name of ["outtage", "S1.trem", ""]) assert.deepEqual([isWrong(name), lab.output(name)], [true, null], name);
});

test("a src has its run and its settings", () => {
  assert.deepEqual(settingsIn("router/play?ttl=60s&show=failover&loss=5%&fails_closed"), {
    run: "router/play?show=failover",
    settings: ["ttl=60s", "loss=5%", "fails_closed=on"],
  });
  assert.deepEqual(settingsIn("mine.toml?w=2"), { run: "mine.toml", settings: ["w=2"] });
  assert.deepEqual(settingsIn("lab/?answers=0#v1.abc"), { run: "lab/?answers=0#v1.abc", settings: [] });
});
