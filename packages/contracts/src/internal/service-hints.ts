// Hints for clusters that are operated with the `quorate` CLI.
//
// The catalogues' hints only name things that a bare `RaftNode` user can do, because an adapter
// doesn't know what kind of node it's running in. Wherever the service has a better tool, this file
// provides an alternative. `RaftNode` (depending on its `owner` option), the HTTP API and the CLI
// each look it up before they report a failure.

import { conditionCatalogue } from "../condition-catalogue.ts";
import { descriptionOf } from "../error-catalogue.ts";
import { fullCodeOf, isQuorateError } from "../errors.ts";

const LAST_RESORT =
  "use `quorate restore` or `quorate recover`, both of which lose any writes missing from the " +
  "copy they start from.";
const CORRUPTION_REMEDY =
  "If a majority of nodes is intact or another node is the leader, move the data directory " +
  "aside and restart this node; the cluster will readmit it and send it the log. " +
  `Otherwise ${LAST_RESORT}`;

/** Alternatives to the catalogues' hints, keyed by code or by `code/reason`. */
export const serviceHints: Readonly<Record<string, string>> = {
  "QUORATE_TLS_FAILED/unusable":
    "Provide a matching set of PEM files. For development, you can generate one with " +
    "`quorate tls init`.",
  QUORATE_STORAGE_LOST:
    "Do not stop the node yet, because it may have the only copy of the data. First save the " +
    "data with `quorate snapshot save FILE --stale --endpoints URL` or `node.openSnapshot()`. " +
    "If a majority of nodes is intact or another node is the leader, restart this node with an " +
    "empty directory. Otherwise, save a snapshot from every node and pass the one with the " +
    "highest index to `quorate restore`, which loses any later writes.",
  QUORATE_STORAGE_MISMATCH:
    "Use the storage adapter that wrote the directory. To switch a node to a different adapter, " +
    "move the directory aside while a majority of nodes is running, or restore a backup with " +
    "`--storage`, which loses all writes made since the backup.",
  QUORATE_LOG_CORRUPT:
    "Durable data has been lost, so this node must not vote or acknowledge writes based on " +
    `what is left. ${CORRUPTION_REMEDY}`,
  QUORATE_SNAPSHOT_CORRUPT:
    "Do not restore from this snapshot. If it was being received from the leader, the leader " +
    `will resend it. A node cannot start from a corrupted snapshot. ${CORRUPTION_REMEDY}`,
  QUORATE_STORE_OUTDATED:
    "If a majority of nodes is intact or another node is the leader, move the directory aside " +
    `and restart this node so that it can catch up from the others. Otherwise ${LAST_RESORT}`,
  "QUORATE_ARCHIVE_FAILED/missing":
    "Make sure that no other tool or lifecycle rule deletes objects from the archive, and " +
    "run `quorate archive verify`.",
  "QUORATE_ARCHIVE_FAILED/corrupt":
    "Run `quorate archive verify` to see which periods are still intact.",
  "QUORATE_ARCHIVE_FAILED/forked":
    "Stop the cluster you don't want, and give it a different archive. Move the folder named " +
    "after its ID out of this one, but keep it for its older restore points. Until then, uploads " +
    "will continue, but restoring requires `--cluster-id`.",
  "QUORATE_NOT_RESTORABLE/severalClusters":
    "Pick a cluster with `quorate restore --cluster-id`, or move the folder named after " +
    "the unwanted cluster's ID out of the archive.",
  "QUORATE_NO_LEADER/votersSilent": "Start the missing voters, or run `quorate doctor`.",
  QUORATE_NOT_BOOTSTRAPPED:
    "Start the nodes that have the data. After a restore, run `quorate members add`. For a " +
    "new cluster, give all initial voters the same member list.",
  "QUORATE_NOT_BOOTSTRAPPED/onlyInArchive":
    "Check that cluster's nodes. If their disks are gone, run `quorate restore`, which " +
    "loses any writes that weren't archived.",
};

/**
 * Returns the service's alternative to the catalogue's hint for a code in the format returned by
 * `fullCodeOf`, or undefined if the catalogue's hint suits both kinds of user.
 */
export function serviceHintOf(fullCode: string): string | undefined {
  const [code = "", reason = ""] = fullCode.split("/");
  const { reasons = {} } = descriptionOf(code, conditionCatalogue) ?? descriptionOf(code) ?? {};
  const key = Object.hasOwn(reasons, reason) ? fullCode : code;
  return Object.hasOwn(serviceHints, key) ? serviceHints[key] : undefined;
}

/**
 * Replaces an error's default hint from the catalogue with the service's version. Errors that have
 * a custom hint are returned unchanged, as are any other thrown values.
 */
export function withServiceHint<Thrown>(error: Thrown): Thrown {
  if (!isQuorateError(error)) return error;
  const fullCode = fullCodeOf(error);
  const hint = serviceHintOf(fullCode);
  if (hint === undefined || error.hint !== descriptionOf(fullCode)?.hint) return error;
  // Update the error rather than copying it, so that it keeps its stack and suppressed errors.
  Reflect.set(error, "hint", hint);
  return error;
}
