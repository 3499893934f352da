// The log storage of `checked-storage.ts`, extended to reserve space. It reports when half of its
// disk is used, and delays writes that do not fit. A test can select defects in this behaviour.

import {
  type Entry,
  type EntryId,
  type LogRange,
  type LogStorage,
  type LogWrite,
  QuorateError,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import { CheckedStorage, type Place } from "./checked-storage.ts";

/** The defects that a test can select. */
export type ReservingMistake =
  | "none"
  | "never reports a lack of space"
  | "always reports a lack of space"
  | "fails instead of waiting"
  | "stops reading while it waits"
  | "never settles delayed writes";

const sizeOf = (entries: readonly Entry[]): number =>
  entries.reduce((sum, { data }) => sum + 4 * data.length, 0);

export class ReservingStorage implements LogStorage {
  readonly supports = { durable: true, reservesSpace: true };
  readonly #place: Place;
  readonly #mistake: ReservingMistake;
  readonly #inner: CheckedStorage;
  #usedBytes = 0;
  #waiting: ((reason: unknown) => void)[] = [];

  constructor(place: Place, mistake: ReservingMistake) {
    this.#place = place;
    this.#mistake = mistake;
    this.#inner = new CheckedStorage(place, "none");
  }

  get isDiskLow(): boolean {
    if (this.#mistake === "never reports a lack of space") return false;
    return (
      this.#mistake === "always reports a lack of space" ||
      this.#usedBytes > this.#place.roomBytes / 2
    );
  }

  load(): Promise<StoredState> {
    return this.#inner.load();
  }

  initialise(identity: StoreIdentity): Promise<void> {
    return this.#inner.initialise(identity);
  }

  write(write: LogWrite): Promise<void> {
    const bytes = sizeOf(write.entries);
    if (this.#usedBytes + bytes <= this.#place.roomBytes) {
      this.#usedBytes += bytes;
      return this.#inner.write(write);
    }
    if (this.#mistake === "fails instead of waiting") return Promise.reject(failure());
    return new Promise((_resolve, reject) => this.#waiting.push(reject));
  }

  writeMetadata(metadata: string): Promise<void> {
    return this.#inner.writeMetadata(metadata);
  }

  read(range: LogRange): Promise<readonly Entry[]> {
    if (this.#mistake === "stops reading while it waits" && this.#waiting.length > 0) {
      return Promise.reject(failure());
    }
    return this.#inner.read(range);
  }

  compact(base: EntryId): Promise<void> {
    return this.#inner.compact(base);
  }

  close(): Promise<void> {
    if (this.#mistake !== "never settles delayed writes") {
      for (const reject of this.#waiting) reject(failure());
    }
    return this.#inner.close();
  }
}

function failure(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: "no space",
    hint: "Free space on the disk.",
  });
}
