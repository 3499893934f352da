// Tests how a node explains why it has no leader, and which hints it gives.

import { afterEach, beforeEach, expect, test } from "vitest";
import { startMember } from "../support/member.ts";
import { closeAll, listOf, Site, warningsOf } from "../support/site.ts";

let site: Site;
beforeEach(() => {
  site = new Site(startMember);
});
afterEach(() => site.close());

test("a member reports the missing voters after 5 s, until it has a leader again", async () => {
  const [a, b, c] = await site.bootstrap(0);
  await closeAll([b, c]);
  await site.run(4900);
  expect(warningsOf(a)).toEqual([]);
  await site.run(2000);
  expect(warningsOf(a)).toHaveLength(1);
  await site.run(3000);
  expect(a.events.filter(({ type }) => type === "condition")).toMatchObject([
    { code: "QUORATE_NO_LEADER", detail: expect.stringContaining("No response from b, c") },
  ]);
  await site.restart(b);
  await site.settle(a.ready());
  expect(warningsOf(a)).toEqual([]);
});

test("a member doesn't suggest recovery, since the silent voters may have a leader", async () => {
  const [a, b, c] = await site.bootstrap(0);
  await closeAll([b, c]);
  await site.run(10_000);
  expect(a.raft.explain()).toContain("No response from b, c");
  expect(a.raft.explain()).not.toContain("recover");
});

/**
 * Makes node "a"'s transport report the given peers as unreachable. The error code is meaningless,
 * so the hint can only depend on `isRejection`.
 */
function reportFailures(ids: string, { rejecting }: { readonly rejecting: string }): void {
  for (const peer of ids) {
    const failure = { peer, code: "X", detail: "the cause", isRejection: rejecting.includes(peer) };
    site.report("a", { type: "peerUnreachable", ...failure });
  }
}

test.each([
  ["bc", /^fix the secret[^;]*$/],
  ["b", /^fix the secret[^;]*; start the voters that are down.*existing data/],
  ["", /^start the voters that are down.*the same transport/],
])("a member gives all relevant hints when peers '%s' reject it", async (rejecting, hint) => {
  const [a, b, c] = await site.bootstrap(0);
  await closeAll([b, c]);
  reportFailures("bc", { rejecting });
  await site.run(10_000);
  expect(a.raft.currentStatus().conditions).toMatchObject([
    { detail: expect.stringContaining("b (the cause)"), hint: expect.stringMatching(hint) },
  ]);
});

test.each([
  'node "a" encodes messages as json 1, but the receiver only supports msgpack up to version 1',
  "the peer uses another codec",
])("the rejection '%s' is blamed on the codec, not the secret", async (detail) => {
  const [a, b, c] = await site.bootstrap(0);
  await closeAll([b, c]);
  for (const peer of "bc") {
    site.report("a", { type: "peerUnreachable", peer, code: "X", detail, isRejection: true });
  }
  await site.run(10_000);
  expect(a.raft.currentStatus().conditions).toMatchObject([
    { hint: "make sure all nodes use the same codec on a transport, and compatible versions" },
  ]);
});

test("a rejection from one voter doesn't hide the fact that a majority is down", async () => {
  const options = { members: listOf("abcde") };
  const others = [await site.start("d", options), await site.start("e", options)];
  const [a, b, c] = await site.bootstrap(0, options);
  await closeAll([b, c, ...others]);
  reportFailures("bcde", { rejecting: "b" });
  await site.run(10_000);
  expect(a.raft.currentStatus().conditions).toMatchObject([
    { hint: expect.stringMatching(/^fix the secret.*; start the voters that are down/) },
  ]);
});

test.each([
  ["bc", /^fix the secret[^;]*$/],
  ["b", /^fix the secret[^;]*; start all the initial voters/],
])(
  "an initial voter gives all relevant hints when peers '%s' reject it",
  async (rejecting, hint) => {
    const a = await site.start("a");
    await site.run(100);
    reportFailures("bc", { rejecting });
    await site.run(10_000);
    expect(a.raft.currentStatus().conditions).toMatchObject([
      { hint: expect.stringMatching(hint) },
    ]);
  },
);

/** Makes node "a"'s transport report a decoding failure once a second. */
async function receiveUndecodable(seconds: number): Promise<void> {
  for (let count = 1; count <= seconds; count += 1) {
    const garbage = { from: "x", code: "QUORATE_DECODE_FAILED", detail: `Codec json: ${count}` };
    site.report("a", { type: "garbageReceived", ...garbage });
    await site.run(1000);
  }
}

test("a member that can't decode messages suggests fixing the codec, not recovery", async () => {
  const [a, b, c] = await site.bootstrap(0);
  await closeAll([b, c]);
  await receiveUndecodable(40);
  expect(a.events.filter(({ type }) => type === "condition")).toMatchObject([
    {
      detail: expect.stringContaining("can't decode the data sent by x (Codec json: 1)"),
      hint: expect.stringMatching(/^make sure all nodes use the same codec(?!.*recover)/),
    },
  ]);
  await site.run(31_000);
  expect(a.raft.currentStatus().conditions).toMatchObject([
    { hint: expect.stringMatching(/^start the voters that are down/) },
  ]);
});

test("an initial voter that can't decode messages blames the codec", async () => {
  const a = await site.start("a");
  await receiveUndecodable(10);
  expect(a.raft.currentStatus().conditions).toMatchObject([
    {
      detail: expect.stringContaining("Codec json"),
      hint: expect.stringMatching(/^make sure all nodes use the same codec/),
    },
  ]);
});
