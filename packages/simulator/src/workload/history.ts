// The history of all clients in the order of events, in the format of history checkers.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type { Json } from "./operation.ts";

/** One event of a history. `info`: the outcome is unknown, the operation may take effect at any later time or never. */
export type HistoryEvent = {
  /** Has at most one operation open. A client whose operation ends as `info` goes on under a new number. */
  readonly process: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: string;
  readonly key?: string;
  readonly value?: Json;
  /** Nanoseconds of virtual time. */
  readonly time: number;
};

/** The history as JSON lines. */
export function historyText(history: readonly HistoryEvent[]): string {
  checkArgument(shape.listOf(shape.anyObject), "history", history);
  return history.map((event) => `${JSON.stringify(event)}\n`).join("");
}
