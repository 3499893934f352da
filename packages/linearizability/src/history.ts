// Types for the events recorded in a history, and for the operations that those events are paired
// into.

import { canonicalText, type Json } from "./json.ts";

/**
 * Identifies an object in a history that covers several. Note that the number 3 and the string "3"
 * are different keys.
 */
export type HistoryKey = string | number;

/** A single recorded event. A history must list events in the order they happened. */
export type HistoryEvent = {
  /**
   * A non-negative integer that identifies the client. A process can only have one operation open
   * at a time.
   */
  readonly process: number;
  /**
   * `fail` means that the operation had no effect. `info` means that the outcome is unknown, so the
   * operation may take effect at any later time, or never.
   */
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The function name, such as `read`. The model determines which names are valid. */
  readonly f: string;
  /** The object that the operation applies to. Omit this if the history only covers one object. */
  readonly key?: HistoryKey;
  /**
   * The input for an `invoke` event or the result for an `ok` event, in a format defined by the
   * model. Ignored for `fail` and `info` events.
   */
  readonly value?: Json;
  /** A timestamp in nanoseconds. It doesn't affect the verdict. */
  readonly time?: number;
};

/** How an operation ended, from the client's point of view. */
export type Completion =
  | { readonly kind: "ok"; readonly value: Json | undefined }
  | { readonly kind: "fail" }
  | { readonly kind: "unknown" };

/** What an operation did, regardless of when it ran or which process invoked it. */
export type Action = {
  readonly f: string;
  readonly input: Json | undefined;
  readonly completion: Completion;
};

/** An invocation paired with its completion. */
export type Operation = Action & {
  readonly process: number;
  readonly key: HistoryKey | undefined;
  /** The 1-based position of the `invoke` event in the history. */
  readonly called: number;
  /** The position of the `ok` or `fail` event, or `undefined` if the outcome is unknown. */
  readonly returned: number | undefined;
};

/** Thrown when a history is malformed. */
export class HistoryError extends Error {
  override readonly name = "HistoryError";
  readonly code = "HISTORY_INVALID";
  readonly outcome = "none";
  /** The 1-based line number in the file, or the event's position if the history is an array. */
  readonly line: number;
  readonly reason: string;

  constructor(line: number, reason: string) {
    super(`line ${line}: ${reason}`);
    this.line = line;
    this.reason = reason;
  }
}

/**
 * Returns a canonical string for an action. Two actions have the same string if and only if they're
 * equal.
 */
export function actionText({ f, input, completion }: Action): string {
  const result =
    completion.kind === "ok" ? `ok:${canonicalText(completion.value)}` : completion.kind;
  return `${JSON.stringify(f)}(${canonicalText(input)})${result}`;
}
