// Tells the worker what the application's thread is running, such as a statement of SQL. A blocked
// thread sends no messages, so the threads share memory. See watchdog.ts.

import type { Clock } from "@quorate/contracts";
import { HangNotices } from "./hang-notices.ts";

/** The kind of synchronous work decides for how long it may block a leader. */
export type Work =
  | { readonly kind: "read" | "command" }
  | {
      readonly kind: "write";
      readonly limitMs: number;
      /** Equal for equal writes, whichever caller sends them. */
      readonly fingerprint?: number | undefined;
    };

export type RunningWork = Work & {
  /** Differs from one piece of work to the next. */
  readonly serial: number;
  /** The text of a statement without its values, or the path of a command or query. */
  readonly name: string | undefined;
};

/** The part of a `LongWork` that the worker receives. */
export type SharedLongWork = {
  /** Odd while work runs. */
  readonly counter: Int32Array;
  readonly fields: Float64Array;
  readonly name: Uint8Array;
};

const kinds = ["read", "command", "write"] as const;
/** The positions in `fields`. */
const KIND = 0;
const LIMIT_MS = 1;
const FINGERPRINT = 2;
const NAME_BYTES = 3;
const FIELD_COUNT = 4;
const MAX_NAME_BYTES = 1024;

const encoder = /* @__PURE__ */ new TextEncoder();

export class LongWork {
  /** The work that blocks other nodes, as their workers have reported it. */
  readonly notices: HangNotices;
  /** Undefined without a worker. Browsers have no shared memory. */
  #shared: SharedLongWork | undefined;
  #depth = 0;
  /** The name in the shared memory. Most work repeats it, which then needs no copy. */
  #name = "";
  #nameBytes = 0;

  constructor(clock: Clock) {
    this.notices = new HangNotices(clock);
  }

  /** True if a worker watches this thread. */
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

  /** Nested calls belong to the outer work. */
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
    }
    Atomics.add(counter, 0, 1);
  }

  /** Names the running work. The name appears in logs, so it must contain no values of users. */
  setName(name: string): void {
    if (this.#shared === undefined || this.#depth !== 1) return;
    if (name !== this.#name) this.#nameBytes = encoder.encodeInto(name, this.#shared.name).written;
    this.#name = name;
    this.#shared.fields[NAME_BYTES] = this.#nameBytes;
  }

  end(): void {
    if (this.#shared === undefined || this.#depth === 0) return;
    this.#depth -= 1;
    if (this.#depth === 0) Atomics.add(this.#shared.counter, 0, 1);
  }

  /** Call it from the event loop. A time limit ends work without running its `finally` blocks. */
  endAll(): void {
    while (this.#depth > 0) this.end();
  }
}

/** Returns the work that the application's thread is running, if any. */
export function runningWork(shared: SharedLongWork): RunningWork | undefined {
  const serial = Atomics.load(shared.counter, 0);
  if (serial % 2 === 0) return undefined;
  const [kindIndex = 0, limitMs = 0, fingerprint, nameBytes] = shared.fields;
  const bytes = shared.name.slice(0, nameBytes);
  // The fields may be a mix of two pieces of work.
  if (Atomics.load(shared.counter, 0) !== serial) return undefined;
  const name = bytes.length === 0 ? undefined : new TextDecoder().decode(bytes);
  const kind = kinds[kindIndex] ?? "command";
  if (kind !== "write") return { kind, serial, name };
  return { kind, serial, name, limitMs, ...(!Number.isNaN(fingerprint) && { fingerprint }) };
}
