// The history of client operations, in the format that `@quorate/linearizability` checks.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Json } from "./operation.ts";

/**
 * A single event in a history. The `info` type means that the outcome is unknown: the operation may
 * take effect at any later time, or never.
 */
export type HistoryEvent = {
  /**
   * Identifies the client. A process can only have one operation open at a time, so a client gets a
   * new process number after an `info` event.
   */
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
  /** The virtual time, in nanoseconds. */
  readonly time: number;
};

/** Formats a history as JSON Lines, which the `@quorate/linearizability` CLI accepts as input. */
export function historyText(history: readonly HistoryEvent[]): string {
  checkArgument(schema.listOf(schema.anyObject), "history", history);
  return history.map((event) => `${JSON.stringify(event)}\n`).join("");
}
