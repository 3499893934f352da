// The tools that a hint can recommend. An application operates its `RaftNode` through library
// calls, because it has no admin port and the CLI doesn't understand its data. Quorate's own
// services are operated with the CLI.
//
// Hints that are built in this package take their tool names from here. Default hints come from the
// catalogues in `@quorate/contracts`, which has its own alternatives for the service.

import { withServiceHint } from "@quorate/contracts/internal";
import type { DataOwner } from "./owner.ts";

/** Each tool's name is quoted, ready to follow "with" or "use" in a hint. */
export type Tools = {
  readonly addNode: string;
  readonly recover: string;
  readonly restore: string;
  /** A sentence about which directories `restore` can write to. */
  readonly restoreTarget: string;
  readonly listArchive: string;
  /** True if users call `propose` and `query` themselves, so they can pass `forward: true`. */
  readonly hasForwardOption: boolean;
  /** Replaces an error's default hint with one that suits these tools. Returns the same error. */
  readonly withHint: <Thrown>(error: Thrown) => Thrown;
};

const library: Tools = {
  addNode:
    '`changeMembership([{ type: "addLearner", id, address, promotes: true }])` on the leader',
  recover: "`recoverCluster({ from, into, id, address })`",
  restore: "`restoreCluster({ from, into, id, address })`",
  restoreTarget: "Move that node's data directory aside first",
  listArchive: "`listArchive()`",
  hasForwardOption: true,
  withHint: (error) => error,
};

const commandLine: Tools = {
  addNode: "`quorate members add`",
  recover: "`quorate recover`",
  restore: "`quorate restore ARCHIVE --data DIRECTORY`",
  restoreTarget: "You can restore into the directory of a node that has only been waiting",
  listArchive: "`quorate archive list`",
  hasForwardOption: false,
  withHint: withServiceHint,
};

export function toolsOf(owner: DataOwner | undefined): Tools {
  return owner === "quorate" ? commandLine : library;
}
