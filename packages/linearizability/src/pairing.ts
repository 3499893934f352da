// Pairs each invocation with its completion to form an operation, rejecting events that are out of
// sequence or invalid.
//
// This file also splits the operations into parts, usually one per key. A history is linearizable
// if and only if every part is (Herlihy and Wing's locality property), and small parts are much
// cheaper to search.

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

/**
 * An operation that hasn't completed yet, with its index in `operations` and the line it was
 * invoked on.
 */
type Open = { readonly operation: Operation; readonly index: number; readonly line: number };

/** Incrementally builds operations from a stream of events. */
export class Pairing {
  /**
   * The operations so far, in call order. An operation's outcome is `unknown` until it completes.
   */
  readonly operations: Operation[] = [];
  readonly #shapes: Shapes;
  readonly #open = new Map<number, Open>();
  #position = 0;

  constructor(shapes: Shapes) {
    this.#shapes = shapes;
  }

  /**
   * Adds the next event. Throws a `HistoryError` for `line` if the event is invalid or out of
   * sequence.
   */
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
      return `process ${process} completed ${f} (${type}) without a matching invoke event`;
    }
    const { operation, line } = open;
    if (type === "invoke") {
      const earlier = `${operation.f} from line ${line}`;
      return `process ${process} invoked ${f} while its ${earlier} was still in progress`;
    }
    if (f !== operation.f) {
      return `process ${process} completed ${f}, but invoked ${operation.f} on line ${line}`;
    }
    if (key !== undefined && key !== operation.key) {
      const invoked =
        operation.key === undefined ? "no key" : `key ${JSON.stringify(operation.key)}`;
      return (
        `the completion has key ${JSON.stringify(key)}, but the invocation on line ${line} ` +
        `has ${invoked}`
      );
    }
    return type === "ok" ? this.#shapes.problemWithResult?.(f, operation.input, value) : undefined;
  }
}

function problemWithValue({ type, value }: HistoryEvent): string | undefined {
  if (!isNestedAtMost(value, deepest)) {
    return `the value is nested more than ${deepest} levels deep`;
  }
  if ((type !== "invoke" && type !== "ok") || hasExactNumbers(value)) return undefined;
  return (
    "the value contains a number beyond ±2^53, which loses precision when parsed; encode it as " +
    "a string instead"
  );
}

/**
 * Pairs a history's events into operations. Throws a `HistoryError` with the position of the first
 * invalid event.
 */
export function pairOperations(
  events: readonly HistoryEvent[],
  shapes: Shapes,
): readonly Operation[] {
  const pairing = new Pairing(shapes);
  for (const [index, event] of events.entries()) pairing.add(event, index + 1);
  return pairing.operations;
}

/** The part of a history that applies to a single key. */
export type Part = {
  readonly key: HistoryKey | undefined;
  /** All of the part's operations, in call order. */
  readonly all: readonly Operation[];
  /** The operations that the model doesn't ignore. */
  readonly relevant: readonly Operation[];
};

/**
 * Splits operations into parts using the model's `partition` function. Parts are ordered by their
 * first call.
 */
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

/** Returns true if the model ignores the action. See `Model.ignores`. */
export function isIgnored<State>(model: Model<State>, action: Action): boolean {
  return model.ignores?.(action) ?? action.completion.kind === "fail";
}
