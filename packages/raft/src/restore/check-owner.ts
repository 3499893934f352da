// Stops the library from recovering or restoring a cluster that needs the CLI, and vice versa.
//
// The CLI appends a command that advances the fencing tokens. Quorate's own data needs that command
// to avoid reusing old tokens, but an application's state machine would mistake it for one of its
// own commands.

import { QuorateError } from "@quorate/contracts";
import type { DataOwner } from "../owner/owner.ts";
import { ownerMismatch } from "../start/owner-mismatch.ts";

/** Describes a recovery or restore tool. `owner` says whose data it can handle. */
type Tool = { readonly owner: DataOwner; readonly operation: "recover" | "restore" };

/** Throws `QUORATE_STORAGE_MISMATCH/owner`, naming the right tool, unless `tool` owns the data. */
export function checkDataOwner(data: { readonly owner: DataOwner | undefined }, tool: Tool): void {
  const { owner } = data;
  if (owner === tool.owner) return;
  if (owner === undefined) throw unknownOwner();
  const hint =
    owner === "application"
      ? `call \`${tool.operation}Cluster()\` from "@quorate/raft" instead`
      : `run \`quorate ${tool.operation}\` instead`;
  throw ownerMismatch(owner, hint);
}

/** Without `restoreCommand()`, the new cluster would hand out the same fencing tokens again. */
export function needsRestoreCommand(): QuorateError {
  const hint =
    "run `quorate recover` or `quorate restore`, or pass `commands: [restoreCommand()]` with " +
    '`restoreCommand` from "@quorate/node"';
  return ownerMismatch("quorate", hint);
}

function unknownOwner(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_MISMATCH",
    reason: "owner",
    message: "this data doesn't record whether it belongs to Quorate or to your own state machine",
    hint: "start and stop the node once, which records the owner, and then try again",
  });
}
