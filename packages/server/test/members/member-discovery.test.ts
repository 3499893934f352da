// Member discovery: which nodes it asks, which reports it accepts, and when it ends.

import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { beforeEach, expect, test } from "vitest";
import { MemberDiscovery, type MemberReport } from "../../src/members/member-discovery.ts";
import { ManualClock } from "../support/manual-clock.ts";

let clock: ManualClock;
let asked: string[];
let reports: MemberReport[];
const addresses = new Map([
  ["n1", { http: "http://n1" }],
  ["n2", { http: "http://n2" }],
  ["n3", { http: "http://n3" }],
]);

beforeEach(() => {
  clock = new ManualClock();
  asked = [];
  reports = [];
});

function discovery(answers: Readonly<Record<string, unknown>>, ownIndex = 5): MemberDiscovery {
  return new MemberDiscovery({
    clusterName: "demo",
    nodeId: "n1",
    clock,
    addresses: () => addresses,
    ownIndex: () => ownIndex,
    onReport: (report) => reports.push(report) > 0 && report.committed,
    fetch: (url, { signal }) => {
      const host = new URL(url).hostname;
      asked.push(host);
      const answer = answers[host];
      if (answer !== undefined) return Promise.resolve(new Response(JSON.stringify(answer)));
      return new Promise((_resolve, reject) =>
        signal?.addEventListener("abort", () => reject(new Error("aborted"))),
      );
    },
  });
}

function list(configurationIndex: number, { cluster = "demo", committed = true } = {}): object {
  const member = { id: "n9", peer: "h:1", http: "http://n9" };
  return { cluster, configurationIndex, committed, members: [member, { id: 7 }, null] };
}

test("it asks the other members and accepts the newest list", async () => {
  discovery({ n2: list(7), n3: list(9) }).start();
  await clock.next();
  expect(asked).toEqual(["n2", "n3"]);
  expect(reports).toEqual([
    {
      from: "http://n3",
      index: 9,
      committed: true,
      members: new Map([["n9", { peer: "h:1", http: "http://n9" }]]),
    },
  ]);
  expect(clock.pending).toBe(0);
});

test("a member without an HTTP address is still a member", async () => {
  discovery({
    n2: { ...list(7), members: [{ id: "n1", peer: "h:1", http: null }] },
    n3: list(5),
  }).start();
  await clock.next();
  expect(reports[0]?.members).toEqual(new Map([["n1", { peer: "h:1" }]]));
});

test("it ignores other clusters and older lists, and ends after twelve rounds", async () => {
  const one = discovery({ n2: list(9, { cluster: "other" }), n3: list(5) });
  one.start();
  one.start();
  for (let round = 0; round < 50; round += 1) await clock.next();
  expect(reports).toEqual([]);
  expect(asked).toHaveLength(24);
  expect(clock.pending).toBe(0);
  expect(clock.now()).toBeGreaterThan(60_000);
  one.start();
  await clock.next();
  expect(asked).toHaveLength(26);
});

test("it asks again after a list that is not committed yet", async () => {
  const answers = { n2: list(9, { committed: false }), n3: list(5) };
  discovery(answers).start();
  await clock.next();
  expect(reports.map(({ committed }) => committed)).toEqual([false]);
  answers.n2 = list(9);
  await clock.next();
  expect(reports.map(({ committed }) => committed)).toEqual([false, true]);
  expect(clock.pending).toBe(0);
});

test("requests time out, and no timer is left after it is closed", async () => {
  const one = discovery({ n3: list(9) });
  one.start();
  await clock.next();
  expect(reports).toEqual([]);
  await clock.next();
  expect(reports).toHaveLength(1);
  const other = discovery({});
  other.start();
  await clock.next();
  other.close();
  await clock.next();
  expect(clock.pending).toBe(0);
});

test("an open request does not keep a discovery in memory that nothing else refers to", async () => {
  const dropped = new WeakRef(discovery({}));
  dropped.deref()?.start();
  await clock.next();
  clock = new ManualClock();
  // A weak reference keeps its target until the end of the turn.
  await nextTurn();
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  expect(dropped.deref()).toBeUndefined();
});
