// Tells the worker what the application thread is currently running, such as a SQL statement. This
// uses shared memory because a blocked thread can't send messages. See watchdog.ts.

import type { Clock } from "@quorate/contracts";
import { HangNotices } from "./hang-notices.ts";

/** A unit of synchronous work. Its kind determines how long it's allowed to block a leader. */
export type Work =
  | { readonly kind: "read" | "command" }
  | {
      readonly kind: "write";
      readonly limitMs: number;
      /** Identical writes have the same fingerprint, regardless of which caller sent them. */
      readonly fingerprint?: number | undefined;
    };

export type RunningWork = Work & {
  /** Changes with each new unit of work. */
  readonly serial: number;
  /** The statement's text with its values removed, or the path of the command or query. */
  readonly name: string | undefined;
};

/** The shared memory that a `LongWork` exposes to the worker. */
export type SharedLongWork = {
  /** Incremented when work starts and again when it ends, so it's odd while work is running. */
  readonly counter: Int32Array;
  readonly fields: Float64Array;
  readonly name: Uint8Array;
};

const kinds = ["read", "command", "write"] as const;
/** Indexes into `fields`. */
const KIND = 0;
const LIMIT_MS = 1;
const FINGERPRINT = 2;
const NAME_BYTES = 3;
const FIELD_COUNT = 4;
const MAX_NAME_BYTES = 1024;
/** A write that takes at least this long updates `longWriteAtMs`. */
const LONG_WRITE_MS = 1000;

const encoder = /* @__PURE__ */ new TextEncoder();

export class LongWork {
  /** Notices from other nodes' workers about the work that's blocking those nodes. */
  readonly notices: HangNotices;
  readonly #clock: Clock;
  /** Only allocated if there's a worker, because shared memory isn't available in browsers. */
  #shared: SharedLongWork | undefined;
  #depth = 0;
  /**
   * The name currently in shared memory. Consecutive work usually has the same name, so caching it
   * avoids a copy.
   */
  #name = "";
  #nameBytes = 0;
  /** When the current write started, or undefined if the current work isn't a write. */
  #writeStartMs: number | undefined;
  #longWriteAtMs = -Infinity;

  constructor(clock: Clock) {
    this.notices = new HangNotices(clock);
    this.#clock = clock;
  }

  /**
   * The last time that the leader, which may be this node, was known to be working on a long write.
   * `-Infinity` if that has never happened.
   */
  get longWriteAtMs(): number {
    return Math.max(this.#longWriteAtMs, this.notices.longWriteAtMs);
  }

  /** Records that a long write has just made progress. */
  noteLongWrite(): void {
    this.#longWriteAtMs = this.#clock.now();
  }

  /** True if a worker is monitoring this thread. */
  get isShared(): boolean {
    return this.#shared !== undefined;
  }

  share(): SharedLongWork {
    this.#shared ??= {
      counter: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
      fields: new Float64Array(new SharedArrayBuffer(FIELD_COUNT * Float64Array.BYTES_PER_ELEMENT)),
      name: new Uint8Array(new SharedArrayBuffer(MAX_NAME_BYTES)),
    };
    return this.#shared;
  }

  run<Value>(work: Work, run: () => Value): Value {
    this.begin(work);
    try {
      return run();
    } finally {
      this.end();
    }
  }

  /** Marks the start of a unit of work. Nested calls count as part of the outermost work. */
  begin(work: Work): void {
    if (this.#shared === undefined) return;
    this.#depth += 1;
    if (this.#depth > 1) return;
    const { counter, fields } = this.#shared;
    fields[KIND] = kinds.indexOf(work.kind);
    fields[NAME_BYTES] = 0;
    if (work.kind === "write") {
      fields[LIMIT_MS] = work.limitMs;
      fields[FINGERPRINT] = work.fingerprint ?? Number.NaN;
      this.#writeStartMs = this.#clock.now();
    }
    Atomics.add(counter, 0, 1);
  }

  /** Sets the name of the running work. The name is logged, so it must not contain user data. */
  setName(name: string): void {
    if (this.#shared === undefined || this.#depth !== 1) return;
    if (name !== this.#name) this.#nameBytes = encoder.encodeInto(name, this.#shared.name).written;
    this.#name = name;
    this.#shared.fields[NAME_BYTES] = this.#nameBytes;
  }

  end(): void {
    if (this.#shared === undefined || this.#depth === 0) return;
    this.#depth -= 1;
    if (this.#depth > 0) return;
    Atomics.add(this.#shared.counter, 0, 1);
    if (this.#writeStartMs === undefined) return;
    if (this.#clock.now() - this.#writeStartMs >= LONG_WRITE_MS) this.noteLongWrite();
    this.#writeStartMs = undefined;
  }

  /**
   * Ends any work that was left open, which can happen because a time limit terminates work without
   * running its `finally` blocks. Must be called from the event loop.
   */
  endAll(): void {
    while (this.#depth > 0) this.end();
  }
}

/** Returns the work that the application thread is currently running, if any. */
export function runningWork(shared: SharedLongWork): RunningWork | undefined {
  const serial = Atomics.load(shared.counter, 0);
  if (serial % 2 === 0) return undefined;
  const [kindIndex = 0, limitMs = 0, fingerprint, nameBytes] = shared.fields;
  const bytes = shared.name.slice(0, nameBytes);
  // If the counter changed while we were reading, the fields may come from two different units of
  // work.
  if (Atomics.load(shared.counter, 0) !== serial) return undefined;
  const name = bytes.length === 0 ? undefined : new TextDecoder().decode(bytes);
  const kind = kinds[kindIndex] ?? "command";
  if (kind !== "write") return { kind, serial, name };
  return { kind, serial, name, limitMs, ...(!Number.isNaN(fingerprint) && { fingerprint }) };
}
