// The failures that the demo says a pair tolerates.
import { expect, test } from "vitest";
import { spareNodesOfPair } from "../src/pair.ts";

const whole = { tolerates: 1, conditions: [] };
const follower = { conditions: [] };
const alone = { tolerates: 0, conditions: [{ code: "QUORATE_ON_ONE_DISK", detail: "" }] };
const waiting = (reason: string) => ({
  conditions: [{ code: "QUORATE_NO_LEADER", reason, detail: "" }],
});

test.each([
  ["it is whole", 1, [whole, follower], true],
  ["a node catches up", 0, [alone, follower], true],
  ["the leader has not noticed a cut yet", 0, [whole, follower], false],
  ["the follower is about to take over", 0, [follower], false],
  ["a restarted node is about to ask the witness", 0, [waiting("witnessPending")], false],
  ["one node has won during a cut", 0, [alone, waiting("partnerRanAlone")], false],
  ["the node that ran alone is down", -1, [waiting("partnerRanAlone")], false],
  ["a node and the witness are down", -1, [waiting("witnessUnusable")], false],
  ["both nodes are down", -1, [], false],
])("if %s, a pair has %i spare nodes", (_, spare, reports, isConnected) => {
  expect(spareNodesOfPair(reports, isConnected)).toBe(spare);
});
