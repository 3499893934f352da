// Pairs each invocation with its completion to form an operation, and rejects impossible
// events.
//
// Also splits the operations into parts, usually by key. A history is linearizable if and only if
// each part is (locality, Herlihy and Wing), and small parts are much cheaper to search.

import {
  type Action,
  type HistoryEvent,
  HistoryError,
  type HistoryKey,
  type Operation,
} from "./history.ts";
import { hasExactNumbers, isNestedAtMost } from "./json.ts";
import type { Model } from "./model.ts";

const deepest = 100;

type Shapes = Pick<Model<never>, "problemWithCall" | "problemWithResult">;

/** An operation that has not completed yet, its index in `operations`, and the line of its call. */
type Open = { readonly operation: Operation; readonly index: number; readonly line: number };

/** Builds operations from events, one event at a time. */
export class Pairing {
  /** In the order of their calls. An operation has an unknown outcome until it is completed. */
  readonly operations: Operation[] = [];
  readonly #shapes: Shapes;
  readonly #open = new Map<number, Open>();
  #position = 0;

  constructor(shapes: Shapes) {
    this.#shapes = shapes;
  }

  /** Takes the next event. Throws `HistoryError` with `line` if it does not fit. */
  add(event: HistoryEvent, line: number): void {
    const { process, type, f, key, value } = event;
    const open = this.#open.get(process);
    const problem = problemWithValue(event) ?? this.#problemWithOrder(event, open);
    if (problem !== undefined) throw new HistoryError(line, problem);
    this.#position += 1;
    if (open === undefined) {
      const completion = { kind: "unknown" } as const;
      const operation = {
        process,
        f,
        key,
        input: value,
        completion,
        called: this.#position,
        returned: undefined,
      };
      this.#open.set(process, { operation, index: this.operations.length, line });
      this.operations.push(operation);
      return;
    }
    this.#open.delete(process);
    if (type !== "ok" && type !== "fail") return;
    const completion = type === "ok" ? { kind: type, value } : { kind: type };
    this.operations[open.index] = { ...open.operation, completion, returned: this.#position };
  }

  #problemWithOrder(
    { process, type, f, key, value }: HistoryEvent,
    open: Open | undefined,
  ): string | undefined {
    if (open === undefined) {
      if (type === "invoke") return this.#shapes.problemWithCall?.(f, value);
      return `process ${process} completes ${f} (${type}) without an invoke`;
    }
    const { operation, line } = open;
    if (type === "invoke") {
      const earlier = `${operation.f} of line ${line}`;
      return `process ${process} invokes ${f} while its ${earlier} is still open`;
    }
    if (f !== operation.f) {
      return `process ${process} completes ${f}, but line ${line} invoked ${operation.f}`;
    }
    if (key !== undefined && key !== operation.key) {
      const invoked =
        operation.key === undefined ? "no key" : `key ${JSON.stringify(operation.key)}`;
      return `key is ${JSON.stringify(key)}, but line ${line} invoked with ${invoked}`;
    }
    return type === "ok" ? this.#shapes.problemWithResult?.(f, operation.input, value) : undefined;
  }
}

function problemWithValue({ type, value }: HistoryEvent): string | undefined {
  if (!isNestedAtMost(value, deepest)) return `value is nested more than ${deepest} deep`;
  if ((type !== "invoke" && type !== "ok") || hasExactNumbers(value)) return undefined;
  return "value has a number beyond 2^53, which is rounded when read: write it as a string";
}

/**
 * Returns the operations of a history. Throws `HistoryError` with the position of the first invalid
 * event.
 */
export function pairOperations(
  events: readonly HistoryEvent[],
  shapes: Shapes,
): readonly Operation[] {
  const pairing = new Pairing(shapes);
  for (const [index, event] of events.entries()) pairing.add(event, index + 1);
  return pairing.operations;
}

/** The operations on one key. */
export type Part = {
  readonly key: HistoryKey | undefined;
  /** All operations, in the order of their calls. */
  readonly all: readonly Operation[];
  /** The operations that the model does not ignore. */
  readonly relevant: readonly Operation[];
};

/** Splits operations by the model's partition; parts come in the order of their first calls. */
export function partsOf<State>(
  operations: readonly Operation[],
  model: Model<State>,
): readonly Part[] {
  const byKey = Map.groupBy(operations, (each) =>
    model.partition === undefined ? each.key : model.partition(each),
  );
  return [...byKey].map(([key, all]) => ({
    key,
    all,
    relevant: all.filter((each) => !isIgnored(model, each)),
  }));
}

/** Whether the model ignores an operation; see `Model.ignores`. */
export function isIgnored<State>(model: Model<State>, action: Action): boolean {
  return model.ignores?.(action) ?? action.completion.kind === "fail";
}
