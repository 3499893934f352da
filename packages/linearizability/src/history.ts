// The parts of a history: recorded events, and the operations that they form.

import { canonicalText, type Json } from "./json.ts";

/** Identifies one object among several. The number 3 and the string "3" are different keys. */
export type HistoryKey = string | number;

/** One recorded event. The order of events in a history is the order in which they happened. */
export type HistoryEvent = {
  /** The client, an integer from 0. A process has at most one operation open. */
  readonly process: number;
  /**
   * After `fail`, the operation had no effect. After `info`, it may take effect at any later time,
   * or never.
   */
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The name of the function, such as `read`. The model defines the valid names. */
  readonly f: string;
  /** The object that the operation is on. Absent if the history has only one object. */
  readonly key?: HistoryKey;
  /**
   * Input on `invoke`, result on `ok`, in a shape that the model defines. Ignored on `fail` and
   * `info`.
   */
  readonly value?: Json;
  /** A timestamp in nanoseconds. It has no influence on the verdict. */
  readonly time?: number;
};

/** How an operation ended, as far as its caller knows. */
export type Completion =
  | { readonly kind: "ok"; readonly value: Json | undefined }
  | { readonly kind: "fail" }
  | { readonly kind: "unknown" };

/** The effect of an operation, without its time and process. */
export type Action = {
  readonly f: string;
  readonly input: Json | undefined;
  readonly completion: Completion;
};

/** One operation of a history. */
export type Operation = Action & {
  readonly process: number;
  readonly key: HistoryKey | undefined;
  /** Position of the `invoke` in the history, from 1. */
  readonly called: number;
  /** Position of the `ok` or `fail`; `undefined` if the outcome is unknown. */
  readonly returned: number | undefined;
};

/** Thrown for a malformed history. */
export class HistoryError extends Error {
  override readonly name = "HistoryError";
  readonly code = "HISTORY_INVALID";
  readonly outcome = "none";
  /** Line of the file, or position of the event, from 1. */
  readonly line: number;
  readonly reason: string;

  constructor(line: number, reason: string) {
    super(`line ${line}: ${reason}`);
    this.line = line;
    this.reason = reason;
  }
}

/** Returns a string that is the same for two actions if and only if they are equal. */
export function actionText({ f, input, completion }: Action): string {
  const result =
    completion.kind === "ok" ? `ok:${canonicalText(completion.value)}` : completion.kind;
  return `${JSON.stringify(f)}(${canonicalText(input)})${result}`;
}
