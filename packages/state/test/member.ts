// An engine in place of a whole member. It counts revisions, and commits when a test calls
// `commit`.
import type { EngineContext } from "../src/engine/engine.ts";
import type { TableEngineOptions } from "../src/engine/table-engine.ts";
import type { Call, State, StateLimits } from "../src/index.ts";
import { resolveLimits, TableEngine } from "../src/internal.ts";
import {
  type CallBatch,
  type Completion,
  decodeCompletion,
  encodeBody,
} from "../src/protocol/index.ts";

export type MemberOptions = Omit<TableEngineOptions, "limits"> & {
  readonly limits?: Partial<StateLimits>;
};

export class Member {
  readonly engine: TableEngine;
  elapsedMs = 0;
  /** The last revision that was used. */
  revision = 0;

  constructor(state: State, { limits, ...options }: MemberOptions = {}) {
    this.engine = new TableEngine(state, { ...options, limits: resolveLimits(limits) });
  }

  get context(): EngineContext {
    return { revision: this.revision + 1, now: 5000, elapsedMs: this.elapsedMs };
  }

  /** Runs a call. Its writes stay pending. */
  run(path: string, input?: unknown): Completion {
    return this.runBody({ path, input });
  }

  runBody(call: Call | CallBatch): Completion {
    const { completion, revisions } = this.engine.run(encodeBody(call), this.context);
    this.revision += revisions;
    return decodeCompletion(completion);
  }

  /** Deletes one slice of the expired records. The deletions stay pending. */
  expire(): void {
    this.revision += this.engine.runDue(this.context);
  }

  /** Seals and commits the writes since the last seal, here and on the followers. */
  commit(...followers: readonly Member[]): void {
    const effects = this.engine.seal();
    this.engine.confirm();
    for (const follower of followers) {
      follower.engine.apply(effects);
      follower.revision = this.revision;
    }
  }

  /** Runs a call and commits it. */
  call(path: string, input?: unknown): Completion {
    const completion = this.run(path, input);
    this.commit();
    return completion;
  }

  read(path: string, input?: unknown): unknown {
    return this.engine.read({ path, input }, { ...this.context, revision: this.revision });
  }

  async restore(chunks: Iterable<Uint8Array>): Promise<this> {
    await this.engine.restore(ReadableStream.from(chunks));
    return this;
  }
}

export function ok(value: unknown): unknown {
  return { type: "ok", value };
}
