// The failures that the demo says a cluster tolerates.
import { expect, test } from "vitest";
import { linkSettings, NetworkPlan } from "../src/network.ts";
import { failuresTolerated } from "../src/tolerance.ts";

type Faults = { cuts?: [string, string][]; starting?: string; behind?: string };

test.each<[number, string, number, Faults]>([
  [3, "no faults", 1, {}],
  [3, "one direction of a link cut", 0, { cuts: [["n2", "n3"]] }],
  [3, "a node that's still starting", 0, { starting: "n2" }],
  [3, "a node that's catching up", 0, { behind: "n2" }],
  [3, "two nodes that aren't ready", 0, { starting: "n2", behind: "n3" }],
  [5, "no faults", 2, {}],
  [5, "a link cut", 1, { cuts: [["n1", "n2"]] }],
  [5, "a link cut to a node that's starting", 1, { cuts: [["n1", "n2"]], starting: "n2" }],
  [5, "a link cut and another node starting", 0, { cuts: [["n1", "n2"]], starting: "n3" }],
])("%i nodes with %s tolerate %i failures", (size, _, tolerated, faults) => {
  const { cuts = [], starting, behind } = faults;
  const ids = Array.from({ length: size }, (_each, at) => `n${at + 1}`);
  const network = new NetworkPlan(ids, "good");
  for (const [from, to] of cuts) network.set([{ from, to }], linkSettings.cut);
  const members = ids.map((id) => ({ id, state: id === behind ? "behind" : "ok" }) as const);
  const respondingIds = ids.filter((id) => id !== starting);
  expect(failuresTolerated(members, respondingIds, network)).toBe(tolerated);
});
