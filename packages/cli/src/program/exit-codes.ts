// Maps errors to exit codes, and defines titles and hints for CLI-specific errors. The exit codes
// are part of the public API.

import { conditionCatalogue, incidentCatalogue } from "@quorate/contracts";
import { descriptionOf, serviceHintOf } from "@quorate/contracts/internal";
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
  QUORATE_CONFIG_INVALID: entry(usage, "The configuration is invalid", "Fix the configuration."),
  "QUORATE_CONFIG_INVALID/advertise": entry(
    usage,
    "Other nodes can't connect to an advertised address",
    "Advertise an address that belongs to this host.",
  ),
  "QUORATE_TLS_FAILED/notCopied": entry(
    failure,
    "The certificates couldn't be copied",
    "Fix the command passed to `--copy`, then run this command again.",
  ),
};

const systemError = entry(
  failure,
  "The operating system reported an error",
  "Check the path, its permissions and the available disk space.",
);

const permissionHint =
  "Run the command as a user who has access to this path, or use a different path.";

/** Hints for common operating system errors. */
const systemHints: Readonly<Record<string, string>> = {
  EACCES: permissionHint,
  EEXIST: "Use a different path, or move the existing file aside.",
  EISDIR: "This path is a directory. Specify a file instead.",
  ENOENT: "Check the path, and create its parent directory if necessary.",
  ENOSPC: "Free up some space on this disk, or use a path on another disk.",
  ENOTDIR: "Part of this path is a file where a directory was expected. Check the path.",
  EPERM: permissionHint,
  EROFS: "This file system is read-only. Use a path on another file system.",
};

/**
 * Hints that refer to CLI commands and config keys. They override the default hints, which are
 * written for HTTP clients.
 */
const hints: Readonly<Record<string, string>> = {
  QUORATE_STATE_DIVERGED:
    "Start all the voters. The node that disagrees with the majority, which may be the leader, " +
    "will then stop. Move its data directory aside and restart it. If no node stops, transfer " +
    "leadership to the node that has the correct data, then move aside the data directory of " +
    "each node that differs and restart it.",
  QUORATE_STATE_CORRUPT:
    "Check the host for faulty memory, then restart the node so that it reloads its state from " +
    "disk.",
  QUORATE_STATE_FULL:
    "Delete some data from the state, or raise `stateLimits.maxStateBytes` on every node.",
  "QUORATE_NOT_RESTORABLE/empty":
    "Use the same archive location as the nodes, including the full prefix. If you pass " +
    "`--cluster-id`, use one of the listed IDs.",
  "QUORATE_NOT_RESTORABLE/severalClusters":
    "Choose one with `--cluster-id ID`, or move the unwanted cluster's directory out of the " +
    "archive.",
  "QUORATE_NOT_RESTORABLE/outside":
    "Use `--at` or `--index` to choose a point within one of the listed ranges, or omit both " +
    "to restore to the latest point.",
  "QUORATE_NOT_RESTORABLE/ambiguousTime":
    "Use `--index` with one of the listed indexes instead of `--at`.",
  "QUORATE_NOT_RESTORABLE/damaged":
    "Put an intact copy back in the archive. If you don't have one, move any corrupted objects " +
    "aside and choose one of the listed points with `--at` or `--index`.",
  "QUORATE_NOT_RESTORABLE/diverged":
    "Choose one of the listed points with `--index`, or move the objects from the unwanted " +
    "history out of the archive.",
  QUORATE_UNAUTHENTICATED:
    "Use `QUORATE_TOKEN` or `--token-file` to supply a token that's listed in the nodes' " +
    "`access` configuration.",
  "QUORATE_TLS_FAILED/required": "Give every member an https:// address.",
  "QUORATE_TLS_FAILED/certificateMismatch":
    "Use a separate certificate for each node, such as the ones that `quorate tls init` creates.",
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
  "QUORATE_FORBIDDEN/localOnly": usage,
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
  const condition =
    descriptionOf(fullCode, conditionCatalogue) ?? descriptionOf(fullCode, incidentCatalogue);
  const { title, hint } =
    condition === undefined
      ? describeProblem(fullCode)
      : { ...condition, hint: serviceHintOf(fullCode) ?? condition.hint };
  const key = catalogueCodes.includes(fullCode) ? fullCode : code;
  if (!catalogueCodes.includes(key)) return { title, hint, exitCode: failure };
  const exitCode = exitCodesOfErrors[key] ?? exitCodesOfErrors[code] ?? failure;
  return ownErrors[key] ?? { title, hint: hints[key] ?? hint, exitCode };
}
