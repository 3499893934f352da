// A node warns of what needs a person, when it begins and when it ends.

import { describe, expect, onTestFinished, test } from "vitest";
import { Cluster, counters, members } from "./support/state-cluster.ts";
import { ThreadedCluster } from "./support/threads.ts";

describe.each([
  { name: "without a worker", Kind: Cluster },
  { name: "with a worker", Kind: ThreadedCluster },
])("$name", ({ Kind }) => {
  async function startCluster() {
    const cluster = new Kind();
    const lines: string[] = [];
    const warn = (_fields: object, text: string) => void lines.push(text);
    const logger = { debug() {}, info() {}, warn, error: warn };
    const start = (id: string) => cluster.settle(cluster.start(id, counters, { logger }));
    const stop = (id: string) => cluster.settle(cluster.node(id).close({ timeoutMs: 5000 }));
    const cutOff = (...ids: string[]) => {
      cluster.isLost = ({ from, to }) => ids.includes(from) || ids.includes(to);
    };
    const warningsIn = async (ms: number) => {
      await cluster.clock.run(ms);
      return lines.splice(0);
    };
    for (const id of members) await start(id);
    onTestFinished(async () => {
      for (const id of members) await stop(id);
    });
    await cluster.clock.run(2000);
    const [follower = "", other = ""] = members.filter((id) => id !== cluster.leader);
    return { start, stop, cutOff, warningsIn, follower, other };
  }

  test("each outage of a follower has one line for its beginning and one for its end", async () => {
    const { cutOff, warningsIn, follower } = await startCluster();
    const aboutPeers = async (ms: number) =>
      (await warningsIn(ms)).filter((line) => line.startsWith("QUORATE_PEER_UNREACHABLE"));
    for (const outageMs of [8000, 20_000]) {
      cutOff(follower);
      expect(await aboutPeers(outageMs)).toEqual([
        expect.stringContaining(`"${follower}" hasn't responded`),
      ]);
      cutOff();
      expect(await aboutPeers(5000)).toEqual([
        expect.stringContaining(`resolved: peer "${follower}" is responding`),
      ]);
    }
  });

  test("the loss of the majority ends no warning about a follower", async () => {
    const { cutOff, warningsIn, follower, other } = await startCluster();
    cutOff(follower);
    await warningsIn(8000);
    cutOff(follower, other);
    const during = (await warningsIn(10_000)).join();
    expect(during).toContain("QUORATE_NO_LEADER/votersSilent: ");
    expect(during).not.toContain("resolved");
    cutOff();
    expect(await warningsIn(5000)).toContain("QUORATE_NO_LEADER resolved");
  });

  test("a rolling restart causes no warning", async () => {
    const { start, stop, warningsIn } = await startCluster();
    for (const id of members) {
      await stop(id);
      expect(await warningsIn(15_000)).toEqual([]);
      await start(id);
      expect(await warningsIn(2000)).toEqual([]);
    }
  });

  test("a node that has shut down and does not return causes a warning", async () => {
    const { stop, warningsIn, follower } = await startCluster();
    await stop(follower);
    expect((await warningsIn(29_000)).join()).toContain(
      `QUORATE_PEER_UNREACHABLE: peer "${follower}"`,
    );
  });
});
