// Delivers events to `for await` loops, and prints the serious ones if there is no listener.

import { fullCodeOf } from "@quorate/contracts";
import { remedyOf } from "@quorate/contracts/internal";
import type { Condition, ConditionEvent, NodeEvent } from "../api.ts";

/** The number of values that wait for one reader. Beyond it, the oldest values are dropped. */
const MAX_BUFFERED = 10_000;

type Reader<T> = { readonly buffer: T[]; wake?: () => void };

/**
 * Sends values to any number of `for await` loops. A slow reader loses its oldest values, and does
 * not delay the node.
 */
export class Broadcast<T> {
  readonly #readers = new Set<Reader<T>>();
  #isClosed = false;

  get hasReaders(): boolean {
    return this.#readers.size > 0;
  }

  publish(value: T): void {
    for (const reader of this.#readers) {
      if (reader.buffer.length >= MAX_BUFFERED) reader.buffer.shift();
      reader.buffer.push(value);
      reader.wake?.();
    }
  }

  /** Ends each loop after it has read its buffered values. */
  close(): void {
    this.#isClosed = true;
    for (const reader of this.#readers) reader.wake?.();
  }

  /** Yields `first`, and then every value published after this call, even before `next()`. */
  read(first: readonly T[] = []): AsyncIterableIterator<T> {
    const reader: Reader<T> = { buffer: [...first] };
    this.#readers.add(reader);
    return this.#drain(reader);
  }

  async *#drain(reader: Reader<T>): AsyncGenerator<T, undefined> {
    try {
      for (;;) {
        const value = reader.buffer.shift();
        if (value !== undefined) {
          yield value;
        } else if (this.#isClosed) {
          return undefined;
        } else {
          await new Promise<void>((resolve) => {
            reader.wake = resolve;
          });
        }
      }
    } finally {
      this.#readers.delete(reader);
    }
  }
}

/** Returns the condition for a node that has a durable log but no snapshot store. */
export function endlessLog(nodeId: string): ConditionEvent {
  return {
    type: "condition",
    code: "QUORATE_NO_SNAPSHOTS",
    until: "restart",
    detail:
      `${nodeId} keeps its whole log: ` +
      "it grows until the disk is full, and every start applies all of it",
    hint: "set the option snapshots, for example { store: fileSnapshotStore({ directory }) }",
  };
}

/** Returns the hint as a sentence. The hints of the error catalogue already have a full stop. */
export function toDo(hint: string): string {
  return hint.endsWith(".") ? `To do: ${hint}` : `To do: ${hint}.`;
}

/** The default of `onEvent`. A node must not stop, or fill its disk, without any output. */
export function printEvent(event: NodeEvent): void {
  if (event.type === "condition" || event.type === "incident") printCondition(event);
  if (event.type === "conditionEnded") console.warn(`${event.code} has ended on this node.`);
  if (event.type === "brokerUnreachable" || event.type === "brokerDisconnected") {
    printCondition(event);
  }
  // After a deploy, peers dial a reused address for a while, and expect its previous owner.
  if (event.type === "peerRejected" && fullCodeOf(event) !== "QUORATE_NODE_MISMATCH/peer") {
    printCondition({ ...event, detail: `rejected ${event.peer}: ${event.detail}` });
  }
  if (event.type === "removed") {
    const fact = `This node was removed from the cluster as of index ${event.index}.`;
    console.warn(`${fact} ${toDo("stop it, or add it again")}`);
  }
  if (event.type === "failed") {
    const { detail, hint, stack = "" } = event;
    console.error(`${fullCodeOf(event)}: the node has stopped: ${detail}. ${toDo(hint)}\n${stack}`);
  }
}

function printCondition(condition: Condition): void {
  const fact = `${fullCodeOf(condition)}: ${condition.detail}`;
  const hint = remedyOf(condition);
  console.warn(hint === undefined ? fact : `${fact}. ${toDo(hint)}`);
}
