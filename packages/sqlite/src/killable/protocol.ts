// The messages between a node and a read process. The node sends a task, and the process ends it
// with a report. In between, the process may call functions of the option `setup`.

import type { ErrorFields } from "@quorate/contracts";
import type { Inspection } from "@quorate/state";
import type { FilesName } from "../pages/file-names.ts";
import type { Result, Statement } from "../sql/statement.ts";

/** The descriptor of the socket in the process. A preloaded module may use the standard ones. */
export const CHANNEL = 3;
/** With its process id, the name under which a process opens the database. */
export const LINK_PREFIX = "scratch-read-";
/** Begins the line of the standard error in which the watchdog names the exceeded limit. */
export const EXCEEDED_PREFIX = "exceeded: ";

export type Job =
  | { readonly type: "read"; readonly statements: readonly Statement[] }
  /** A query of the cluster page. It must be the only job of its process. */
  | { readonly type: "inspect"; readonly sql: string };

export type Output = { readonly read: Result[]; readonly inspect: Inspection };

export type Task = {
  readonly job: Job;
  /** Present if the process must open the files, and forget the frames of earlier tasks. */
  readonly opening: Opening | undefined;
  /** The page number of each frame that follows the frames of earlier tasks. */
  readonly newFrames: Uint32Array;
  /** The version that the job reads. */
  readonly frameCount: number;
  readonly pageCount: number;
};

export type Opening = {
  readonly name: FilesName;
  readonly walPath: string;
  readonly setup: readonly SetupStep[] | undefined;
  /** That of the node, whose heap must hold the rows. */
  readonly rowLimitBytes: number;
};

/** A function that stays in the node. SQLite takes the number of its arguments from `length`. */
export type RemoteFunction = { readonly id: number; readonly length: number };

/** A call that `setup` has made on its connection. */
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
  /** `cause` has the message and the fields of the error of `node:sqlite`. */
  | { readonly type: "failed"; readonly error: ErrorFields; readonly cause: object | undefined }
  /** The process has run no statement. */
  | { readonly type: "notOpened"; readonly reason: string };

export type ProcessMessage = { readonly type: "started" } | Call | Report;
