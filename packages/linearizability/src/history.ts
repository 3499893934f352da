// The parts of a history: recorded events, and the operations that they form.

import { canonicalText, type Json } from "./json.ts";

/** Names one object among several. The number 3 and the text "3" are different keys. */
export type HistoryKey = string | number;

/** One recorded event. The order of events in a history is the order in which they happened. */
export type HistoryEvent = {
  /** Who acts: a whole number from 0. A process has at most one operation open. */
  readonly process: number;
  /** `fail`: definitely without effect. `info`: may take effect at any later time, or never. */
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The function, such as `read`; the model defines the set. */
  readonly f: string;
  /** Which object; without one, the history is about a single object. */
  readonly key?: HistoryKey;
  /** Input on `invoke`, result on `ok`, in a shape that the model defines. Ignored on `fail` and `info`. */
  readonly value?: Json;
  /** Nanoseconds; carried along, never used for judging. */
  readonly time?: number;
};

/** How an operation ended, as far as its caller knows. */
export type Outcome =
  | { readonly kind: "ok"; readonly value: Json | undefined }
  | { readonly kind: "fail" }
  | { readonly kind: "unknown" };

/** The effect of an operation, without its time and process. */
export type Action = {
  readonly f: string;
  readonly input: Json | undefined;
  readonly outcome: Outcome;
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

/** A history that cannot be judged because it is not well formed. */
export class HistoryError extends Error {
  override readonly name = "HistoryError";
  /** Stable, for programs. */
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

/** A text that two actions share exactly if they are equal. */
export function actionText({ f, input, outcome }: Action): string {
  const result = outcome.kind === "ok" ? `ok:${canonicalText(outcome.value)}` : outcome.kind;
  return `${JSON.stringify(f)}(${canonicalText(input)})${result}`;
}
