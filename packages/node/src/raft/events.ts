// How events reach their readers, and a default output of problems if no program listens.

import { errorCatalogue } from "@quorate/contracts";
import type { CommandFailure } from "@quorate/state";
import type { NodeEvent, NodeWarning } from "../api.ts";

/** How many values wait for one reader before the oldest are dropped. */
const MAX_BUFFERED = 10_000;

type Reader<T> = { readonly buffer: T[]; wake?: () => void };

/** Sends values to any number of `for await` loops. A slow reader loses its oldest values and does not delay the node. */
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

  /** Ends all loops after the values that they still have to read. */
  close(): void {
    this.#isClosed = true;
    for (const reader of this.#readers) reader.wake?.();
  }

  /** Values from now on, after `first` if given. Reading begins at the call, not at the first `next()`. */
  read(first: readonly T[] = []): AsyncIterableIterator<T> {
    const reader: Reader<T> = { buffer: [...first] };
    this.#readers.add(reader);
    return this.#drain(reader);
  }

  async *#drain(reader: Reader<T>): AsyncGenerator<T, undefined> {
    try {
      for (;;) {
        const value = reader.buffer.shift();
        if (value !== undefined) yield value;
        else if (this.#isClosed) return undefined;
        else await new Promise<void>((resolve) => (reader.wake = resolve));
      }
    } finally {
      this.#readers.delete(reader);
    }
  }
}

/** Nothing ever shortens the log of this node. */
export function endlessLog(nodeId: string): NodeWarning {
  return {
    type: "nodeWarning",
    code: "QUORATE_NO_SNAPSHOTS",
    detail: `${nodeId} keeps its whole log: it grows until the disk is full, and every start applies all of it`,
    hint: "set the option snapshots, for example { store: fileSnapshotStore({ directory }) }",
  };
}

/** Returns the hint as a sentence. The hints of the error catalogue already have a full stop. */
export function toDo(hint: string): string {
  return hint.endsWith(".") ? `To do: ${hint}` : `To do: ${hint}.`;
}

/** The listener of a node that was given none: a server must not stop, or fill its disk, without a word. */
export function printProblem(event: NodeEvent): void {
  if (event.type === "nodeWarning" || event.type === "transportWarning") printWarning(event);
  // After a deploy, peers dial a reused address for a while, and expect its previous owner.
  if (event.type === "peerRefused" && event.code !== "QUORATE_PEER_MISMATCH") {
    printWarning({ code: event.code, detail: `refused ${event.peer}: ${event.detail}` });
  }
  if (event.type === "removed") {
    console.warn(
      `This node was removed from the cluster as of index ${event.index}. To do: stop it, or add it again.`,
    );
  }
  if (event.type !== "failed") return;
  console.error(
    `${event.code}: the node has stopped: ${event.detail}. ${toDo(event.hint)}\n${event.stack ?? ""}`,
  );
}

function printWarning(warning: { code: string; detail: string; hint?: string }): void {
  const { code, detail, hint = errorCatalogue[code]?.hint } = warning;
  console.warn(hint === undefined ? `${code}: ${detail}` : `${code}: ${detail}. ${toDo(hint)}`);
}

/** The listener of a replicated state that was given none: the caller does not get the stack. */
export function printCommandFailure({ path, error }: CommandFailure): void {
  console.error(`QUORATE_COMMAND_FAILED: ${path} threw an error, and has no effect:`, error);
}
