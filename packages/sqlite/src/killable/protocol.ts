// Defines the messages between a node and a read process. The node sends a task, and the process
// replies with a report when it's done. In between, the process can call back into functions
// registered by the `setup` option.

import type { ErrorFields } from "@quorate/contracts";
import type { Inspection } from "@quorate/state";
import type { FilesName } from "../pages/file-names.ts";
import type { Result, Statement } from "../sql/statement.ts";

/**
 * The socket's file descriptor in the child. We avoid the standard streams because a preloaded
 * module might use them.
 */
export const CHANNEL = 3;
/** A read process opens the database through a link named with this prefix and its process ID. */
export const LINK_PREFIX = "scratch-read-";
/** Marks the stderr line in which the watchdog reports which limit was exceeded. */
export const EXCEEDED_PREFIX = "exceeded: ";

export type Job =
  | { readonly type: "read"; readonly statements: readonly Statement[] }
  /** A dashboard query. This must be the only job that its process runs. */
  | { readonly type: "inspect"; readonly sql: string };

export type Output = { readonly read: Result[]; readonly inspect: Inspection };

export type Task = {
  readonly job: Job;
  /**
   * If set, the process must open these files and discard the frames it learned about from earlier
   * tasks.
   */
  readonly opening: Opening | undefined;
  /** The page number of each WAL frame added since the previous task. */
  readonly newFrames: Uint32Array;
  /** Together with `pageCount`, identifies the version that the job reads. */
  readonly frameCount: number;
  readonly pageCount: number;
};

export type Opening = {
  readonly name: FilesName;
  readonly walPath: string;
  readonly setup: readonly SetupStep[] | undefined;
  /** The node's limit on the total size of a call's rows, since they have to fit in its heap. */
  readonly rowLimitBytes: number;
};

/**
 * A reference to a function that runs in the node. SQLite uses `length` as the function's argument
 * count.
 */
export type RemoteFunction = { readonly id: number; readonly length: number };

/** A recorded call that `setup` made on its connection. */
export type SetupStep =
  | {
      readonly method: "exec" | "loadExtension" | "enableLoadExtension";
      readonly args: readonly unknown[];
    }
  | {
      readonly method: "function";
      readonly name: string;
      readonly flags: object;
      readonly body: RemoteFunction;
    }
  | {
      readonly method: "aggregate";
      readonly name: string;
      readonly flags: object;
      readonly parts: Readonly<Record<string, RemoteFunction>>;
    };

export type Call = { readonly type: "call"; readonly id: number; readonly args: unknown[] };

export type Completion =
  | { readonly type: "returned"; readonly value: unknown }
  | { readonly type: "promised" }
  | { readonly type: "threw" };

export type Report =
  | { readonly type: "done"; readonly output: Output[Job["type"]] }
  /** `cause` holds the message and fields of the original `node:sqlite` error. */
  | { readonly type: "failed"; readonly error: ErrorFields; readonly cause: object | undefined }
  /** The database couldn't be opened, so no statements were run. */
  | { readonly type: "notOpened"; readonly reason: string };

export type ProcessMessage = { readonly type: "started" } | Call | Report;
