// Maps errors to exit codes, and defines titles and hints for CLI-specific errors. The exit codes
// are part of the public API.

import { conditionCatalogue, incidentCatalogue } from "@quorate/contracts";
import { descriptionOf } from "@quorate/contracts/internal";
import { describeProblem } from "@quorate/server/internal";

export const exitCodes = {
  ok: 0,
  failure: 1,
  usage: 2,
  noLeader: 3,
  outcomeUnknown: 4,
  preconditionFailed: 5,
  unreachable: 6,
} as const;

/** The generic description of an error code. Individual errors may carry a more specific hint. */
type Description = { readonly title: string; readonly hint: string; readonly exitCode: number };

const { failure, usage, noLeader, preconditionFailed, unreachable } = exitCodes;

function entry(exitCode: number, title: string, hint: string): Description {
  return { exitCode, title, hint };
}

// Errors that are specific to the CLI.
const ownErrors: Readonly<Record<string, Description>> = {
  QUORATE_CONFIG_INVALID: entry(
    usage,
    "The configuration is not valid",
    "Correct the configuration.",
  ),
  "QUORATE_CONFIG_INVALID/advertise": entry(
    usage,
    "Other nodes cannot connect to an advertised address",
    "Advertise an address of this machine.",
  ),
  "QUORATE_TLS_FAILED/notCopied": entry(
    failure,
    "The certificates were not copied",
    "Correct the command of --copy, and run this command again.",
  ),
};

const systemError = entry(
  failure,
  "The operating system reports an error",
  "Check the path, its permissions and the free space of its disk.",
);

const permissionHint = "Run the command as a user with access to this path, or use another path.";

/** Hints for common operating system errors. */
const systemHints: Readonly<Record<string, string>> = {
  EACCES: permissionHint,
  EEXIST: "Use another path, or move the existing file away.",
  EISDIR: "This path is a directory. Name a file.",
  ENOENT: "Check the path, and create its directory if that is missing.",
  ENOSPC: "Free some space on this disk, or use a path on another disk.",
  ENOTDIR: "A part of this path is a file, but must be a directory. Check the path.",
  EPERM: permissionHint,
  EROFS: "This file system is read-only. Use a path on another file system.",
};

/**
 * Hints that refer to CLI commands and config keys. They override the default hints, which are
 * written for HTTP clients.
 */
const hints: Readonly<Record<string, string>> = {
  QUORATE_STATE_DIVERGED:
    "Start all voters. The node that differs from the majority, which may be the leader, " +
    "then stops. Move its data directory aside, and start it again. If none stops, transfer " +
    "the leadership to the node whose records are right, and do that with each node that differs.",
  QUORATE_STATE_CORRUPT:
    "Check the memory of the machine. Then start the node again: it reads its state from disk.",
  QUORATE_STATE_FULL:
    "Delete data from the state, or raise stateLimits.maxStateBytes on every node.",
  "QUORATE_NOT_RESTORABLE/empty":
    "Use the archive of the nodes, with its whole prefix. For --cluster-id, use a listed id.",
  "QUORATE_NOT_RESTORABLE/severalClusters":
    "Choose one with --cluster-id ID, or move the folder with the wrong id out of the archive.",
  "QUORATE_NOT_RESTORABLE/outside":
    "Choose a point of a listed period with --at or --index, or omit both to restore the end.",
  "QUORATE_NOT_RESTORABLE/ambiguousTime": "Replace --at by --index with a listed index.",
  "QUORATE_NOT_RESTORABLE/damaged":
    "Put an intact copy back. Otherwise move any corrupted object away, and choose a listed " +
    "point with --at or --index.",
  "QUORATE_NOT_RESTORABLE/diverged":
    "Choose a listed point with --index, or move the objects of the wrong history away.",
  QUORATE_UNAUTHENTICATED:
    "Set QUORATE_TOKEN or --token-file to a token that the nodes list in access.",
  "QUORATE_TLS_FAILED/required": "Give every member an https:// address.",
  "QUORATE_TLS_FAILED/certificateMismatch":
    "Use a separate certificate for each node, as quorate tls init creates them.",
};

/**
 * Errors that aren't listed here exit with `failure`. If the outcome is unknown, that takes
 * precedence over the error's own exit code.
 */
const exitCodesOfErrors: Readonly<Record<string, number>> = {
  QUORATE_NOT_LEADER: noLeader,
  QUORATE_NO_LEADER: noLeader,
  QUORATE_RELEASE_OUTDATED: noLeader,
  QUORATE_CLUSTER_CHANGED: preconditionFailed,
  QUORATE_MIGRATION_BLOCKED: preconditionFailed,
  QUORATE_CURSOR_EXPIRED: preconditionFailed,
  QUORATE_LOCK_LOST: preconditionFailed,
  QUORATE_PRECONDITION: preconditionFailed,
  QUORATE_UNREACHABLE: unreachable,
  "QUORATE_ARCHIVE_FAILED/unreachable": unreachable,
  "QUORATE_NOT_RESTORABLE/severalClusters": usage,
  "QUORATE_NOT_RESTORABLE/outside": usage,
  "QUORATE_NOT_RESTORABLE/ambiguousTime": usage,
  QUORATE_NOT_DEFINED: usage,
  QUORATE_INPUT_INVALID: usage,
  QUORATE_REQUEST_INVALID: usage,
  "QUORATE_FORBIDDEN/host": usage,
  "QUORATE_FORBIDDEN/origin": usage,
  "QUORATE_TLS_FAILED/unusable": usage,
  "QUORATE_TLS_FAILED/required": usage,
  "QUORATE_TLS_FAILED/certificateMismatch": usage,
  QUORATE_OPTIONS_INVALID: usage,
  QUORATE_ARGUMENT_INVALID: usage,
  // These aren't usage errors, because they can happen even when the command was typed correctly.
  "QUORATE_OPTIONS_INVALID/address": failure,
  "QUORATE_ARGUMENT_INVALID/notEncodable": failure,
  "QUORATE_INPUT_INVALID/malformedBytes": failure,
  "QUORATE_REQUEST_INVALID/timeout": failure,
};

/** Every error code that appears in this file's tables. */
export const catalogueCodes: readonly string[] = Object.keys({
  ...ownErrors,
  ...hints,
  ...exitCodesOfErrors,
});

/**
 * Looks up the description for a code returned by `fullCodeOf`, falling back to a generic one if
 * the code is unknown.
 */
export function describeCode(fullCode: string): Description {
  const [code = ""] = fullCode.split("/");
  if (/^E[A-Z]+$/.test(code)) {
    return { ...systemError, hint: systemHints[code] ?? systemError.hint };
  }
  const { title, hint } =
    descriptionOf(fullCode, conditionCatalogue) ??
    descriptionOf(fullCode, incidentCatalogue) ??
    describeProblem(fullCode);
  const key = catalogueCodes.includes(fullCode) ? fullCode : code;
  if (!catalogueCodes.includes(key)) return { title, hint, exitCode: failure };
  const exitCode = exitCodesOfErrors[key] ?? exitCodesOfErrors[code] ?? failure;
  return ownErrors[key] ?? { title, hint: hints[key] ?? hint, exitCode };
}
