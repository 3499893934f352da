// Histories that are linearizable by construction: every operation takes effect at one moment
// between its call and its return, or, if its outcome is unknown, at any later moment or never.

import type { HistoryEvent, Json } from "../../src/index.ts";
import type { Response, Call, Simulated } from "./objects.ts";
import { type Random, seeded } from "./random.ts";

export type Plan = {
  readonly seed: number;
  readonly object: Simulated;
  readonly clients: number;
  readonly operations: number;
  /** Default: one object without a key. */
  readonly keys?: number;
  /** Share of operations whose completion stays unknown. */
  readonly unknownShare?: number;
  /** Share of operations that are rejected without effect. */
  readonly failShare?: number;
  /** Share of events at which an open operation gets a random result instead of the true result. */
  readonly inventedShare?: number;
};

type Open = {
  readonly process: number;
  readonly key: string | undefined;
  readonly call: Call;
  response?: Response;
};

export function simulate(plan: Plan): readonly HistoryEvent[] {
  const random = seeded(plan.seed);
  const states = new Map<string | undefined, Json>();
  const history: HistoryEvent[] = [];
  const clients: (Open | undefined)[] = Array.from({ length: plan.clients }, () => undefined);
  const lost: Open[] = [];
  let nextProcess = plan.clients;
  let invoked = 0;
  const processOf = Array.from({ length: plan.clients }, (_, client) => client);

  const takeEffect = (open: Open): void => {
    const { state, response } = plan.object.apply(
      states.get(open.key) ?? plan.object.initial,
      open.call,
    );
    states.set(open.key, state);
    open.response = random.chance(plan.inventedShare ?? 0)
      ? plan.object.invent(open.call, random)
      : response;
  };

  while (invoked < plan.operations || clients.some((open) => open !== undefined)) {
    if (lost.length > 0 && random.chance(0.05)) {
      takeEffect(random.pick(lost.splice(random.below(lost.length), 1)));
      continue;
    }
    const client = random.below(plan.clients);
    const open = clients[client];
    if (open === undefined) {
      if (invoked === plan.operations) continue;
      invoked += 1;
      const key = plan.keys === undefined ? undefined : `k${random.below(plan.keys)}`;
      const started: Open = {
        process: processOf[client] ?? 0,
        key,
        call: plan.object.call(random),
      };
      clients[client] = started;
      history.push(eventOf(started, "invoke", started.call.value));
    } else if (random.chance(plan.unknownShare ?? 0)) {
      if (random.chance(0.5)) history.push(eventOf(open, "info", undefined));
      if (open.response === undefined && random.chance(0.6)) lost.push(open);
      clients[client] = undefined;
      processOf[client] = nextProcess;
      nextProcess += 1;
    } else if (
      open.response === undefined &&
      open.call.f !== "cas" &&
      random.chance(plan.failShare ?? 0)
    ) {
      history.push(eventOf(open, "fail", open.call.value));
      clients[client] = undefined;
    } else if (open.response === undefined) {
      takeEffect(open);
    } else {
      history.push(eventOf(open, open.response.type, open.response.value));
      clients[client] = undefined;
    }
  }
  return history;
}

function eventOf(open: Open, type: HistoryEvent["type"], value: Json | undefined): HistoryEvent {
  const { process, key, call } = open;
  return {
    process,
    type,
    f: call.f,
    ...(key === undefined ? {} : { key }),
    ...(value === undefined ? {} : { value }),
  };
}

/** Returns a small random history, with a mix of true and invented results. */
export function randomSmall(seed: number, object: Simulated): readonly HistoryEvent[] {
  const random = seeded(seed);
  return simulate({
    seed: seed * 7919 + 13,
    object,
    clients: 2 + random.below(3),
    operations: 2 + random.below(5),
    unknownShare: random.pick([0, 0.1, 0.3]),
    failShare: random.pick([0, 0, 0.15]),
    inventedShare: random.pick([0, 0.1, 0.3, 1]),
  });
}

/** Returns a generator of values from 0 to `count` exclusive. */
export function smallValues(count: number): (random: Random) => number {
  return (random) => 1 + random.below(count);
}
