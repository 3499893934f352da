// The rules that are in force: limits, versions and known commands. They are part of the replicated state, put there by an entry of
// the leader, because servers that applied the same entry under different rules would differ.

import { check, shape } from "@quorate/contracts/adapter-kit";
import type { State } from "./definition.ts";

/** Limits of a replicated state. Those of the leader apply to all servers. */
export type StateLimits = {
  /** The size of all keys and values in bytes. Beyond it, writes are refused that make the state larger. Default 1 GiB. */
  readonly maxStateBytes: number;
  /** The size of all answers that are kept for repetitions, in bytes. Beyond it, new named calls are refused. Default 256 MiB. */
  readonly maxAnswerBytes: number;
  /** How long the answer to a call with an idempotency key is kept, in ms. Default one minute. */
  readonly keyWindowMs: number;
  /** A session that is not used for this long ends, in ms. Default 10 minutes. */
  readonly sessionTimeoutMs: number;
  /** Open sessions. Beyond it, opening another one is refused. Default 10 000. */
  readonly maxSessions: number;
  /** How far a call may be ahead of the oldest one of its session that was not acknowledged. Default 10 000. */
  readonly maxInFlight: number;
};

const MiB = 1024 * 1024;

/** The default limits. */
export const defaultStateLimits: StateLimits = {
  maxStateBytes: 1024 * MiB,
  maxAnswerBytes: 256 * MiB,
  keyWindowMs: 60_000,
  sessionTimeoutMs: 600_000,
  maxSessions: 10_000,
  maxInFlight: 10_000,
};

/** Everything that is in force. */
export type Rules = {
  readonly limits: StateLimits;
  readonly definitions: {
    readonly [name: string]: { readonly version: number; readonly commands: readonly string[] };
  };
};

/** Returns the rules of this program. Throws `QUORATE_OPTIONS_INVALID` for limits that cannot work. */
export function rulesOf(state: State, given: Partial<StateLimits> = {}): Rules {
  const limits = { ...defaultStateLimits, ...given };
  const hint = "correct the limits of the replicated state";
  for (const [name, value] of Object.entries(limits)) {
    check(shape.wholeNumber({ from: 1 }), { name: `limits.${name}`, value, hint });
  }
  const definitions = Object.entries(state).map(([name, { version, commands }]) => [
    name,
    { version, commands: Object.keys(commands).toSorted() },
  ]);
  return { limits, definitions: Object.fromEntries(definitions) as Rules["definitions"] };
}
