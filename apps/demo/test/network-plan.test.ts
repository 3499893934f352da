// The plan of the network's faults: how each change affects the links, and how a node applies the
// plan.
import { faultyNetwork } from "@quorate/memory";
import { systemClock } from "@quorate/contracts";
import { describe, expect, test } from "vitest";
import { type LinkSettings, NetworkPlan, applyOrder } from "../src/network.ts";

const nodes = ["n1", "n2", "n3", "n4", "n5"];
const lossy: LinkSettings = {
  cut: false,
  faults: { drop: 0.25, duplicate: 0, reorder: 0, delayMs: [5, 20] },
};

const cutsIn = (plan: NetworkPlan) =>
  plan.links.filter(({ cut }) => cut).map(({ from, to }) => `${from}>${to}`);

describe("the plan of the network", () => {
  test("has both directions between any two nodes, and sends no link that is without faults", () => {
    const plan = new NetworkPlan(nodes, "good");
    expect(plan.links).toHaveLength(20);
    expect(plan.order()).toEqual({ type: "network", links: [] });
  });

  test("changes one direction alone", () => {
    const plan = new NetworkPlan(nodes, "good");
    plan.set([{ from: "n1", to: "n2" }], lossy);
    expect(plan.order().links).toEqual([
      {
        from: "n1",
        to: "n2",
        cut: false,
        faults: { drop: 0.25, duplicate: 0, reorder: 0, delayMs: [5, 20] },
      },
    ]);
  });

  test("cuts a group off in both directions, in place of an earlier partition", () => {
    const plan = new NetworkPlan(nodes, "good");
    plan.partition(["n1", "n2"]);
    plan.partition(["n3"]);
    expect(cutsIn(plan)).toEqual([
      "n1>n3",
      "n2>n3",
      "n3>n1",
      "n3>n2",
      "n3>n4",
      "n3>n5",
      "n4>n3",
      "n5>n3",
    ]);
    expect(plan.isCutOff("n3")).toBe(true);
    expect(plan.isCutOff("n1")).toBe(false);
    expect(plan.connectedGroupOf("n1")).toEqual(["n1", "n2", "n4", "n5"]);
  });

  test("counts two nodes as connected only if both directions work", () => {
    const plan = new NetworkPlan(["n1", "n2"], "good");
    plan.set([{ from: "n1", to: "n2" }], { ...lossy, cut: true });
    expect(plan.connectedGroupOf("n1")).toEqual(["n1"]);
    expect(plan.isCutOff("n2")).toBe(true);
  });

  test("does not count a link that loses every message as connected", () => {
    const plan = new NetworkPlan(["n1", "n2"], "good");
    plan.set([{ from: "n1", to: "n2" }], { cut: false, faults: { ...lossy.faults, drop: 1 } });
    expect(plan.isCutOff("n1")).toBe(true);
  });

  test("of one node cuts nothing off", () => {
    expect(new NetworkPlan(["n1"], "bad").isCutOff("n1")).toBe(false);
  });

  test("ends cuts without touching faults, and faults without touching cuts", () => {
    const plan = new NetworkPlan(nodes, "good");
    plan.partition(["n1"]);
    plan.setQuality("bad");
    expect(plan.hasCuts).toBe(true);
    plan.heal();
    expect(plan.hasCuts).toBe(false);
    expect(plan.links.every(({ faults }) => faults.drop === 0.1)).toBe(true);
    plan.setQuality("good");
    expect(plan.order().links).toEqual([]);
  });

  test("resets every link to the quality that was set last", () => {
    const plan = new NetworkPlan(nodes, "bad");
    const before = plan.order();
    plan.set([{ from: "n1", to: "n2" }], { ...lossy, cut: true });
    plan.reset();
    expect(plan.order()).toEqual(before);
  });
});

describe("a node that receives the plan", () => {
  const makeNetwork = () => faultyNetwork({ clock: systemClock });

  test("replaces all earlier faults", () => {
    const calls: string[] = [];
    const network = makeNetwork();
    const noted = {
      ...network,
      heal: () => calls.push("heal"),
      set: ({ from, to }: { readonly from?: string; readonly to?: string }) =>
        calls.push(`set ${from}>${to}`),
      cut: ({ from, to }: { readonly from?: string; readonly to?: string }) =>
        calls.push(`cut ${from}>${to}`),
    };
    const plan = new NetworkPlan(["n1", "n2"], "good");
    plan.set([{ from: "n1", to: "n2" }], { ...lossy, cut: true });
    plan.set([{ from: "n2", to: "n1" }], lossy);
    applyOrder(noted, plan.order());
    expect(calls).toEqual(["heal", "set n1>n2", "cut n1>n2", "set n2>n1"]);
  });

  test("responds with its fault counts", () => {
    const network = makeNetwork();
    const none = { dropped: 0, duplicated: 0, delayed: 0, reordered: 0, cut: 0, overflowed: 0 };
    expect(applyOrder(network, { type: "network", links: [] })).toEqual(none);
  });

  test.each([
    ["nothing", undefined],
    ["another type", { type: "flood" }],
    ["an unknown member", { type: "network", links: [], more: true }],
    ["a chance above 1", { type: "network", links: [linkWith({ drop: 1.5 })] }],
    ["a negative delay", { type: "network", links: [linkWith({ delayMs: [-1, 2] })] }],
    ["a link without an end", { type: "network", links: [{ ...linkWith({}), to: undefined }] }],
  ])("rejects %s", (_what, message) => {
    expect(() => applyOrder(makeNetwork(), message)).toThrow("Invalid");
  });
});

function linkWith(faults: object): object {
  return {
    from: "n1",
    to: "n2",
    cut: false,
    faults: { drop: 0, duplicate: 0, reorder: 0, delayMs: [0, 0], ...faults },
  };
}
