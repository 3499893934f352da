// The log storage that a node sees: one process's handle on a disk.

import type { Entry, EntryId, LogRange, LogStorage, LogWrite, StoredState, StoreIdentity } from "@quorate/contracts";
import { alreadyInitialised, checkRange, checkWrite, logCorrupt, storeClosed } from "@quorate/contracts/adapter-kit";
import type { World } from "../world/world.ts";
import type { Disk } from "./disk.ts";
import type { DiskOperation } from "./log-image.ts";
import type { Process } from "./process.ts";

/** How long it takes to read. */
const READ_MS = 0.2;

/** A process's handle on its disk. */
export class SimulatedStorage implements LogStorage {
  readonly supports = { durable: true };
  readonly #world: World;
  readonly #process: Process;
  readonly #disk: Disk;
  readonly #onWrite: (write: LogWrite) => void;
  readonly #onCompact: (base: EntryId) => void;
  #closing: Promise<void> | undefined;

  constructor(options: {
    readonly world: World;
    readonly process: Process;
    readonly disk: Disk;
    /** Sees every write before it takes effect. */
    readonly onWrite?: (write: LogWrite) => void;
    /** Sees every compaction before it takes effect. */
    readonly onCompact?: (base: EntryId) => void;
  }) {
    this.#world = options.world;
    this.#process = options.process;
    this.#disk = options.disk;
    this.#onWrite = options.onWrite ?? (() => undefined);
    this.#onCompact = options.onCompact ?? (() => undefined);
  }

  load(): Promise<StoredState> {
    if (this.#closing !== undefined) return Promise.reject(storeClosed("a simulated disk"));
    const [bad] = this.#disk.rot.entries;
    if (bad !== undefined) return Promise.reject(corrupt(bad));
    const stored = this.#disk.visible.load();
    return this.#soon(() => stored);
  }

  initialise(identity: StoreIdentity): Promise<void> {
    const existing = this.#disk.visible.identity;
    if (this.#closing === undefined && existing !== undefined) return Promise.reject(alreadyInitialised(existing));
    return this.#submit({ kind: "initialise", identity });
  }

  write(write: LogWrite): Promise<void> {
    try {
      if (this.#closing === undefined && this.#disk.failure === undefined) checkWrite(this.#disk.visible, write);
    } catch (error) {
      return Promise.reject(error);
    }
    return this.#submit({ kind: "write", write });
  }

  writeNotes(notes: string): Promise<void> {
    return this.#submit({ kind: "notes", notes });
  }

  read({ firstIndex, lastIndex, maxBytes }: LogRange): Promise<readonly Entry[]> {
    if (this.#closing !== undefined) return Promise.reject(storeClosed("a simulated disk"));
    const { failure, visible } = this.#disk;
    if (failure !== undefined) return Promise.reject(failure);
    try {
      checkRange(visible, { firstIndex, lastIndex, maxBytes });
    } catch (error) {
      return Promise.reject(error);
    }
    const bad = this.#disk.rot.entries.find((index) => firstIndex <= index && index <= lastIndex);
    if (bad !== undefined) return Promise.reject(corrupt(bad));
    const entries = visible.slice(firstIndex, lastIndex, maxBytes);
    return this.#soon(() => entries);
  }

  compact(base: EntryId): Promise<void> {
    return this.#submit({ kind: "compact", base });
  }

  close(): Promise<void> {
    if (this.#closing !== undefined) return this.#closing;
    const drained = this.#disk.failure === undefined ? this.#submit({ kind: "barrier" }) : Promise.resolve();
    this.#closing = drained.catch(() => undefined);
    return this.#closing;
  }

  #submit(operation: DiskOperation): Promise<void> {
    if (this.#closing !== undefined) return Promise.reject(storeClosed("a simulated disk"));
    // The process has crashed: the write never reached the disk, and the promise never settles.
    if (!this.#process.mayAct()) return new Promise(() => undefined);
    if (operation.kind === "write" && this.#disk.failure === undefined) this.#onWrite(operation.write);
    if (operation.kind === "compact" && this.#disk.failure === undefined) this.#onCompact(operation.base);
    return settled(this.#disk, operation, (delayMs, tell) => this.#tell(delayMs, tell));
  }

  #soon<T>(value: () => T): Promise<T> {
    const { promise, resolve } = Promise.withResolvers<T>();
    this.#tell(READ_MS, () => resolve(value()));
    return promise;
  }

  #tell(delayMs: number, tell: () => void): void {
    this.#process.post(delayMs, () => {
      tell();
      this.#world.promisesSettled();
    });
  }
}

/** Returns a disk operation as a promise, which settles when `tell` reports the result to the process. */
export function settled(
  disk: Disk,
  operation: DiskOperation,
  tell: (delayMs: number, news: () => void) => void,
): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  disk.submit(operation, (delayMs, failure) =>
    tell(delayMs, () => (failure === undefined ? resolve() : reject(failure))),
  );
  return promise;
}

function corrupt(index: number): Error {
  return logCorrupt({ file: "The simulated log", expected: `entry ${index}`, found: "a record with a wrong checksum" });
}
