// Works out why a cluster has no leader, for the `doctor` command. Each node diagnoses its own
// problems, so this file only adds causes that can be found by comparing reports from several
// nodes.
//
// Causes are checked in order, from the most certain to the most general.

import { asSentence, joinSentences, withHint } from "@quorate/contracts/internal";
import type { Condition } from "@quorate/raft";
import type { NodeStatus } from "@quorate/server/http";
import { type Finding, findingOf } from "./findings.ts";
import { foreignClusterOf } from "./cluster-identity.ts";
import type { ClusterHealth } from "./health.ts";
import { ADDRESS_HINT } from "./node-addresses.ts";
import { suspensionIn } from "./node-conditions.ts";
import { livenessOf } from "./liveness.ts";
import { mixedTransportsIn, TRANSPORT_HINT } from "./mixed-transports.ts";
import { isBehindArchive, isSeenRunning } from "./rash-advice.ts";

const RECOVER =
  "run `quorate recover`, which loses any writes that were only stored on those nodes.";
const LAST_RESORT = `As a last resort, if their data is gone for good, ${RECOVER}`;
const LATE_VOTES =
  "Enough voters are running, but their votes aren't arriving in time. If this persists, check " +
  "for packet loss, slow disks and high CPU load.";

/**
 * Explains why there's no leader and how to fix it, either as text or as the finding that's
 * responsible. Returns undefined if the cluster has a leader.
 */
export function explainMissingLeader(health: ClusterHealth): Finding | string | undefined {
  const { leaderId, dispute, view, statuses, voters } = health;
  if (leaderId !== undefined) return undefined;
  if (dispute !== undefined) return dispute;
  if (view === undefined) {
    return (
      "None of the nodes reported a status. Check that they're running, and that the endpoints " +
      "and token are correct."
    );
  }
  const running = statuses.filter(({ id }) => voters.includes(id));
  return (
    suspensionIn(running) ??
    reportedCause(running, isBehindArchive) ??
    explainAbsentVoters(health, running) ??
    reportedCause(running, preventsVote) ??
    reportedCause(running, ({ code }) => code === "QUORATE_TRANSPORT_MISMATCH") ??
    explainMixedTransports(running) ??
    explainImpairedVoters(health, running) ??
    reportedCause(running, ({ code, reason }) => code === "QUORATE_SLOW" && reason !== "link") ??
    LATE_VOTES
  );
}

function explainAbsentVoters(
  health: ClusterHealth,
  running: readonly NodeStatus[],
): Finding | string | undefined {
  const { reports, clusterId, statuses, voters, quorum } = health;
  const down = voters.filter((id) => !running.some((status) => status.id === id));
  const foreign = reports.filter((report) => foreignClusterOf(report, clusterId) !== undefined);
  const displaced = down.filter((id) => foreign.some((report) => report.id === id));
  if (running.length < quorum && displaced.length > 0) {
    return (
      `${quorumText(health)}, but data from another cluster was found on ` +
      `${displaced.join(", ")}. Restart each affected node with the correct data directory.`
    );
  }
  const ofPair = explainAbsentPartner(health);
  if (ofPair !== undefined) return ofPair;
  if (!running.some(hasData)) {
    // Check the archive first. If it's blocking the first election, starting more voters won't
    // help.
    const ofArchive = reportedCause(statuses, waitsForArchive);
    if (ofArchive !== undefined) return ofArchive;
    if (down.length > 0) {
      return `Every voter must be running for the first election. Start ${down.join(", ")}.`;
    }
    const cause = reportedCause(running, ({ code }) => code === "QUORATE_NOT_BOOTSTRAPPED");
    if (cause !== undefined) return cause;
  }
  const withData = running.filter(hasData).length;
  const seen = down.filter((id) => isSeenRunning(id, reports, statuses));
  if (withData < quorum && withData + seen.length >= quorum) {
    return (
      `${quorumText(health)}. Enough voters are running, but connections to ${seen.join(", ")} ` +
      "are being rejected. Fix the setting named in the conditions below."
    );
  }
  if (running.length >= quorum) return undefined;
  const unlocated = down.filter((id) => health.unlocated.includes(id));
  if (unlocated.length > 0) return explainUnlocatedVoters(health, unlocated);
  if (down.some((id) => livenessOf(health, id) === "unknown")) {
    return (
      `${quorumText(health)}, but neither this command nor the nodes that responded can reach ` +
      `${down.join(", ")}. They may be down, or they may have a leader on the other side of a ` +
      `network partition, so check whether they're running. ${LAST_RESORT}`
    );
  }
  const cause =
    `${quorumText(health)}, but ${down.join(", ")} can't be reached. Start at least ` +
    `${quorum - running.length} of them.`;
  if (statuses.length === running.length) {
    return `${cause} ${LAST_RESORT}`;
  }
  return (
    `${cause} Check their volumes, because a node that starts with an empty data directory ` +
    "gets a new ID. Other nodes can't take their place, so if their data is gone for good, " +
    RECOVER
  );
}

/**
 * Handles a two-node cluster with one node down. The usual advice to run `quorate recover` is wrong
 * here, because the partner may have accepted any number of writes on its own.
 */
function explainAbsentPartner(health: ClusterHealth): string | undefined {
  const { reports, statuses, view, voters } = health;
  if (view?.witness === undefined || !hasData(view)) return undefined;
  const [partner, ...others] = voters.filter((id) => id !== view.id);
  if (partner === undefined || others.length > 0) return undefined;
  if (statuses.some((status) => status.id === partner && hasData(status))) return undefined;
  const fact =
    `Node "${view.id}" is waiting for its partner "${partner}", ` +
    "which may have been running alone.";
  if (isSeenRunning(partner, reports, statuses)) {
    return (
      `${fact} The partner is rejecting connections. Fix the setting named in the conditions ` +
      "below."
    );
  }
  return explanationOf(view) ?? `${fact} Start node "${partner}" with its existing data.`;
}

function explainUnlocatedVoters(health: ClusterHealth, unlocated: readonly string[]): string {
  // Prefer the node's own explanation. It contacts the voters on their peer addresses, so it knows
  // more about them than the CLI does.
  const ofNode = explanationOf(health.view);
  const seesSilence = health.view?.conditions.some(({ reason }) => reason === "votersSilent");
  if (ofNode !== undefined) return seesSilence ? `${ofNode} ${LAST_RESORT}` : ofNode;
  return (
    `${quorumText(health)}. No HTTP address is known for ${unlocated.join(", ")}, so this ` +
    `command can't tell how many voters are up. Check that they're all running. ${LAST_RESORT} ` +
    ADDRESS_HINT
  );
}

function explainMixedTransports(running: readonly NodeStatus[]): string | undefined {
  const mixed = mixedTransportsIn(running);
  return mixed && joinSentences(mixed, TRANSPORT_HINT);
}

function explainImpairedVoters(
  health: ClusterHealth,
  running: readonly NodeStatus[],
): string | undefined {
  const { view, voters, quorum, connected } = health;
  const idsOf = (matches: (status: NodeStatus) => boolean): string =>
    running
      .filter(matches)
      .map(({ id }) => id)
      .join(", ");
  const misnamed = idsOf(({ cluster }) => cluster !== view?.cluster);
  if (misnamed !== "") {
    return (
      `The cluster name on ${misnamed} doesn't match "${view?.cluster}". Use the same name on ` +
      "every node."
    );
  }
  const withData = running.filter(hasData).length;
  if (connected.length < (withData === 0 ? voters.length : quorum)) {
    const remedy = explanationOf(view) ?? "Fix the connections listed below.";
    return `The voters are running, but too few of them can reach each other. ${remedy}`;
  }
  if (withData === 0 || withData >= quorum) return undefined;
  const empty = idsOf((status) => !hasData(status));
  return (
    `${quorumText(health)} with their data intact, but the data directory is empty on ` +
    `${empty}. Start a voter that still has its data, or see \`quorate recover --help\`. ` +
    "Recovery loses any writes that were only stored on the lost disks."
  );
}

/** Returns the finding for the first matching condition on any of the given nodes. */
function reportedCause(
  statuses: readonly NodeStatus[],
  matches: (condition: Condition, status: NodeStatus) => boolean,
): Finding | undefined {
  for (const status of statuses) {
    const condition = status.conditions.find((each) => matches(each, status));
    if (condition !== undefined) return findingOf(status.id, condition);
  }
  return undefined;
}

function waitsForArchive({ code, reason = "" }: Condition): boolean {
  return code === "QUORATE_NOT_BOOTSTRAPPED" && ["archive", "onlyInArchive"].includes(reason);
}

function preventsVote({ code }: Condition, { broker }: NodeStatus): boolean {
  const isAboutBroker = broker?.connected === false && code === broker.lastError?.code;
  const isAboutStorage = code === "QUORATE_STORAGE_FULL" || code === "QUORATE_STORAGE_LOST";
  return isAboutBroker || isAboutStorage || code === "QUORATE_CLOSED";
}

/**
 * Returns a node's own explanation of why it has no leader, including the hint. Nodes don't report
 * one for the first few seconds.
 */
function explanationOf(status: NodeStatus | undefined): string | undefined {
  const condition = status?.conditions.find(({ code }) => code === "QUORATE_NO_LEADER");
  return condition?.hint === undefined
    ? undefined
    : asSentence(withHint(condition.detail, condition.hint));
}

function quorumText({ quorum, voters }: ClusterHealth): string {
  return `An election needs ${quorum} of ${voters.length} voters`;
}

function hasData({ lastIndex }: NodeStatus): boolean {
  return lastIndex > 0;
}
