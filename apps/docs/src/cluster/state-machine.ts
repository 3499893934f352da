// The example state machine, which holds a single number called `x`.
import type { Entry } from "@quorate/core";

/** A write such as `x = 4` or `x += 1`. Retries of the same call share a `callId`. */
export interface Command {
  readonly callId: number;
  readonly operator: "=" | "+=";
  readonly operand: number;
}

export interface State {
  readonly x: number;
  /** The result of each applied call, keyed by call ID. */
  readonly results: Readonly<Record<number, number>>;
}

export const initialState: State = { x: 0, results: {} };

/** Applies a command and returns the new state. Duplicate calls are ignored (thesis 6.3). */
export function apply(state: State, { callId, operator, operand }: Command): State {
  if (callId in state.results) return state;
  const x = operator === "=" ? operand : state.x + operand;
  return { x, results: { ...state.results, [callId]: x } };
}

/** Decodes an entry's command. Returns undefined for the no-op entry that a new leader appends. */
export function commandOf(entry: Entry): Command | undefined {
  return entry.kind === "command" ? (decode(entry.data) as Command) : undefined;
}

export function formatCommand({ operator, operand }: Omit<Command, "callId">): string {
  return `x ${operator} ${operand}`;
}

export function encode(value: Command | State): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(value));
}

export function decode(data: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(data));
}
