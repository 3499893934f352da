// Simulated objects with typical replication bugs. A bug shows rarely, and with plausible results.

import type { Json } from "../../src/index.ts";
import type { Response, Simulated } from "./objects.ts";
import { type Random, seeded } from "./random.ts";

export type Defect =
  /** A read is served by a replica that is some changes behind. */
  | "stale read"
  /** A change is acknowledged and has no effect. */
  | "lost change"
  /** A change takes effect again some changes later, as when a retry is taken for a new request. */
  | "repeated change";

const kept = 8;

/** Returns an object whose defect shows in a share of the calls, after `after` correct calls. */
export function defective(
  object: Simulated,
  plan: { defect: Defect; share: number; seed: number; after: number },
): Simulated {
  const random = seeded(plan.seed);
  let calls = 0;
  return {
    ...object,
    initial: [object.initial],
    apply: (states, call) => {
      // The cast holds because only `initial` and this function produce these states.
      const past = states as readonly [Json, ...Json[]];
      const { state, response } = object.apply(past[0], call);
      const isChange = JSON.stringify(state) !== JSON.stringify(past[0]);
      calls += 1;
      const isWrong = calls > plan.after && random.chance(plan.share);
      if (!isWrong) return { state: isChange ? [state, ...past.slice(0, kept)] : past, response };
      return wrong(plan.defect, { object, past, state, response, isChange, call, random });
    },
  };
}

function wrong(
  defect: Defect,
  details: {
    readonly object: Simulated;
    readonly past: readonly [Json, ...Json[]];
    readonly state: Json;
    readonly response: Response;
    readonly isChange: boolean;
    readonly call: Parameters<Simulated["apply"]>[1];
    readonly random: Random;
  },
): { readonly state: Json; readonly response: Response } {
  const { object, past, state, response, isChange, call, random } = details;
  if (defect === "stale read" && !isChange) {
    return { state: past, response: object.apply(random.pick(past), call).response };
  }
  if (defect === "lost change" && isChange) return { state: past, response };
  const changed = isChange ? ([state, ...past.slice(0, kept)] as const) : past;
  if (defect !== "repeated change" || !isChange) return { state: changed, response };
  const again = object.apply(state, call).state;
  return { state: [again, ...changed.slice(0, kept)], response };
}
