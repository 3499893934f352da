// Tells the worker that the application's thread runs a statement of an extension, such as SQL. A
// statement may block that thread for longer than other code. A blocked thread sends no messages,
// so the threads share a counter. The counter is odd while a statement runs.

/** The part of a `LongWork` that the worker receives. */
export type SharedLongWork = {
  readonly counter: Int32Array;
  /** Replaces `worker.hangMs` for the time in statements. */
  readonly hangMs: number;
};

export class LongWork {
  readonly shared: SharedLongWork;
  #depth = 0;

  constructor(hangMs: number) {
    const counter = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    this.shared = { counter, hangMs };
  }

  /** Runs synchronous work as one statement. */
  run<Value>(work: () => Value): Value {
    this.begin();
    try {
      return work();
    } finally {
      this.end();
    }
  }

  /** Nested calls belong to the outer statement. */
  begin(): void {
    if (this.#depth === 0) Atomics.add(this.shared.counter, 0, 1);
    this.#depth += 1;
  }

  end(): void {
    this.#depth -= 1;
    if (this.#depth === 0) Atomics.add(this.shared.counter, 0, 1);
  }
}

/** Returns a number that identifies the running statement, or undefined if none runs. */
export function runningStatement({ counter }: SharedLongWork): number | undefined {
  const count = Atomics.load(counter, 0);
  return count % 2 === 0 ? undefined : count;
}
