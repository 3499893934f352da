import { expect, test } from "vitest";
import { healthOf } from "../../src/index.ts";
import { addressOf, reported } from "../support/fleet.ts";
import { codesOf, Pair } from "../support/pair.ts";

const members = { n1: addressOf(1), n2: addressOf(2) };
const placements = {
  peers: () => ({}),
  members: (number: number) => ({ peers: undefined, id: `n${number}`, members }),
};

test.each(["peers", "members"] as const)(
  "with %s, each node fails in turn, and returns with or without its disk",
  async (placement) => {
    const pair = new Pair();
    const optionsOf = placements[placement];
    await pair.form(optionsOf);
    for (const fault of ["leader", "follower", "leader's disk", "follower's disk"]) {
      const [leader, follower] = await pair.whole();
      const [victim, survivor] = fault.startsWith("leader")
        ? [leader, follower]
        : [follower, leader];
      await pair.settle(victim.hit());
      await pair.crash([victim]);
      await pair.settle(survivor.hit({ timeoutMs: 1000 }));
      expect(codesOf(survivor)).toEqual(["QUORATE_ON_ONE_DISK"]);
      expect(reported(survivor).join()).toContain("is on one disk");
      expect(healthOf(survivor).tolerates).toBe(0);
      if (fault.endsWith("disk")) await pair.start(victim.number, optionsOf(victim.number));
      else await pair.restart(victim, optionsOf(victim.number));
      await pair.run(4000);
      expect(healthOf(survivor).tolerates, fault).toBe(1);
    }
    const [, follower] = await pair.whole();
    expect(await pair.settle(follower.hits())).toBe(8);
    expect(pair.kinds).toEqual(["open", "process", "process", "process", "process"]);
  },
);
