// The "proposal order" checker has to tell a bad retry from a network that reordered two requests.
import { expect, test } from "vitest";
import { recordForwarding } from "../src/checkers/command-identity.ts";
import { Inspector } from "../src/checkers/inspector.ts";
import { FakeNode, initialVoters, statusOf } from "./support/fake-node.ts";

/**
 * Each string is a sequence of one-letter proposal names. Proposals are made in alphabetical order.
 */
type Story = Record<"sent" | "arrived" | "committed", string> & { readonly isOneProcess?: false };

function isReported({ sent, arrived, committed, isOneProcess }: Story): boolean {
  const [leader, follower] = [new FakeNode("n1"), new FakeNode("n2")];
  const details = { nodes: [leader, follower], initialVoters, nowMs: () => 0, fastestClockRate: 1 };
  const properties: string[] = [];
  const { notify } = new Inspector(details, (property) => properties.push(property));
  const requests = { a: Uint8Array.of(0, 1), b: Uint8Array.of(0, 1) };
  const requestsOf = (names: string) => names.split("").map((name) => requests[name as "a" | "b"]);
  for (const [operation, request] of requestsOf("ab").entries()) {
    const data = Uint8Array.of(1);
    const forwarder = isOneProcess === false ? {} : follower;
    const command = { clusterId: "none", operation, client: 1, isOver: () => false };
    notify("onAttempt", { ...command, data, forwarder });
    recordForwarding({ proposed: data, sent: request.subarray(1) });
  }
  for (const request of requestsOf(sent)) notify("onCall", follower, request);
  for (const data of requestsOf(arrived)) {
    const call = { from: "n2", to: "n1", term: 0, requestId: 1, data };
    notify("onReceive", leader, { type: "callRequest", ...call });
  }
  for (const [position, request] of requestsOf(committed).entries()) {
    const data = request.subarray(1);
    const entry = { index: position + 1, term: 1, kind: "command", data } as const;
    notify("onCommit", leader, entry, statusOf(leader, {}));
  }
  return properties.includes("proposal order");
}

test.each<[string, Story]>([
  ["stay in order", { sent: "ab", arrived: "ab", committed: "ab" }],
  ["are reordered by the network", { sent: "ab", arrived: "ba", committed: "ba" }],
  ["are reordered by a duplicate", { sent: "ab", arrived: "aba", committed: "ba" }],
  ["come from two processes", { sent: "ba", arrived: "ba", committed: "ba", isOneProcess: false }],
])("proposals that %s are accepted", (_, story) => {
  expect(isReported(story)).toBe(false);
});

test.each<[string, Story]>([
  ["the follower", { sent: "ba", arrived: "ba", committed: "ba" }],
  ["the leader", { sent: "ab", arrived: "ab", committed: "ba" }],
  ["a leader that made them itself", { sent: "", arrived: "", committed: "ba" }],
])("proposals that are reordered by %s are reported", (_, story) => {
  expect(isReported(story)).toBe(true);
});
