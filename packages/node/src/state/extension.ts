// A second engine beside the tables, such as that of `@quorate/sqlite`. It shares the log, the
// sessions and the snapshots of the tables.

import type { DurableStateMachine, Engine, StateMachine } from "@quorate/contracts";
import type { Condition } from "@quorate/raft";
import type { SnapshotParts } from "@quorate/raft/internal";
import type { Call } from "@quorate/state/internal";
import type { DatabaseStatus } from "./database-status.ts";
import type { HangNotices } from "../worker/hang-notices.ts";
import type { LongWork } from "../worker/long-work.ts";

/** The first rows of a query, formatted for people. */
export type Inspection = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | null)[])[];
  /** True if the query has further rows. */
  readonly hasMore: boolean;
};

export type Extension = {
  readonly engine: Engine;
  /** The engine marks its statements here, for the watchdog of a worker. */
  readonly longWork?: LongWork;
  /** The engine finds here the writes that it must not run. */
  readonly hangNotices?: HangNotices;
  /** Replaces `withSnapshots`, so that the engine can keep its data in files of its own. */
  makeDurable(
    machine: StateMachine<Call, unknown, undefined>,
    parts: SnapshotParts,
  ): DurableStateMachine<Call, unknown, undefined>;
  /** Describes the data of the engine, for the status and the metrics. */
  status(): DatabaseStatus;
  /** Returns the conditions of the engine that need an operator now. */
  conditions(): Iterable<Condition>;
  /** Runs an operator's query on this member's copy. It can neither write nor stall the member. */
  inspect(query: string): Promise<Inspection>;
  /** The last work of an orderly close, after the hand-over. Must not reject. */
  beforeStop?(): Promise<void>;
  /** Answers `askExtension` of another member. Must not throw. */
  answer(question: Uint8Array): Uint8Array;
};
