/** Topics that people seek and the lab lacks. */

import type { Words } from "./words.ts";

type Translate = (english: string) => string;

/** The name of each topic, and the English phrases that mean it. */
const gaps = (t: Translate): [string, string][] => [
  [t("sharding"), "sharding, shard, data partitioning, range partitioning, partition key, rebalancing"],
  [t("consistent hashing"), "consistent hashing, hash ring, virtual node, distributed hash table, dht, chord"],
  [t("caching strategies"), "caching strategy, cache eviction, cache-aside, write-through, lru, cdn, memcached"],
  [t("isolation levels"), "isolation level, snapshot isolation, serializability, serializable, mvcc, two-phase locking, 2pl"],
  [t("three-phase commit"), "three-phase commit, 3pc"],
  [t("distributed snapshots"), "distributed snapshot, chandy-lamport"],
  [t("the bully algorithm"), "bully"],
  [t("proof of work"), "proof of work, bitcoin"],
  [t("load balancers"), "load balancer, elb, alb"],
  [t("service discovery"), "service discovery"],
  [t("container orchestration"), "container orchestration, kubernetes, k8s, docker, service mesh"],
  [t("stream processing"), "stream processing, kafka, kinesis, flink"],
  [t("batch processing"), "batch processing, mapreduce, hadoop, spark"],
  [t("event sourcing"), "event sourcing, cqrs"],
];

export const gapWords = (words: Words, t: Translate) => words.all(gaps(t).flat().join(" ")).map(({ written }) => written);

/** The missing topic that a query mentions, and the phrase by which it does. */
export function gapIn(query: string, words: Words, t: Translate) {
  for (const [topic, phrases] of gaps(t)) {
    const phrase = [topic, ...phrases.split(", ")].find((each) => words.mentions(query, each));
    if (phrase) return { topic, phrase };
  }
  return null;
}
