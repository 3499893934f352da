// The history of all clients' operations, in the format of `@quorate/linearizability`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Json } from "./operation.ts";

/**
 * One event of a history. `info` means that the outcome is unknown: the operation may take effect
 * at any later time, or never.
 */
export type HistoryEvent = {
  /**
   * A process has at most one open operation. After `info`, the client gets a new process number.
   */
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
  /** Nanoseconds of virtual time. */
  readonly time: number;
};

/** Formats a history as JSON lines, the input of the command of `@quorate/linearizability`. */
export function historyText(history: readonly HistoryEvent[]): string {
  checkArgument(schema.listOf(schema.anyObject), "history", history);
  return history.map((event) => `${JSON.stringify(event)}\n`).join("");
}
