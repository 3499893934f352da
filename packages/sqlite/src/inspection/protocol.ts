// The messages between a node and the process of one query. The task is JSON on the standard
// input, and the report is one line of JSON on the standard output.

import type { ErrorFields, Inspection } from "@quorate/contracts";
import type { FilesName } from "../pages/file-names.ts";
import type { FrameVersion } from "../replication/versions.ts";

/** The name under which the process opens the database file. Its own WAL is named after it. */
export const LINK_NAME = "scratch-inspection";

export type Task = {
  readonly sql: string;
  readonly name: FilesName;
  /** The WAL of the node. */
  readonly walPath: string;
  /** The size of the committed database. */
  readonly pageCount: number;
  /** The committed pages that are in the WAL of the node. */
  readonly pages: readonly FrameVersion[];
};

export type Report =
  | { readonly type: "rows"; readonly inspection: Inspection }
  | { readonly type: "failed"; readonly error: ErrorFields }
  /** A checkpoint has moved the pages of the task. */
  | { readonly type: "outdated" };
