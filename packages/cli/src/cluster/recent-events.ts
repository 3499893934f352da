// Selects the events that `doctor` lists, and turns the problems among them into findings. Some
// faults never raise a condition: a connection that keeps closing on a message that can't be
// decoded looks healthy again as soon as it reconnects.

import { kindOf as eventKindOf } from "@quorate/raft/internal";
import type { ServiceEvent } from "@quorate/server/http";
import type { Finding } from "./findings.ts";
import type { ClusterHealth } from "./health.ts";
import { stateOf } from "./liveness.ts";

const RECENT_MS = 600_000;

const DECODING_CODES = new Set(["QUORATE_DECODE_FAILED", "QUORATE_VERSION_MISMATCH"]);

const DECODING_HINT =
  "Check that every node uses the same codec, and read the changelog to see whether their " +
  "releases can run together.";

/** Returns recent elections, warnings and errors, along with events that help to explain them. */
export function recentEventsOf(
  { dispute, view }: ClusterHealth,
  events: readonly ServiceEvent[],
): readonly ServiceEvent[] {
  const isNotable = (event: ServiceEvent): boolean => {
    if (event.type === "electionCompleted") return event.node === event.leaderId;
    if (bearingOf(event) === "explains") return true;
    // Ignore garbage from strangers, such as port scanners.
    if (event.type === "garbageReceived" && isDecodingFailure(event)) {
      return view?.members.some(({ id }) => id === event.peer) === true;
    }
    // Hide cluster mismatches while it's unclear which cluster is correct, because their hint could
    // lead the operator to wipe the wrong directory.
    if (codeOf(event) === "QUORATE_CLUSTER_MISMATCH" && dispute !== undefined) return false;
    return isWarning(event);
  };
  const sinceMs = (view?.timeMs ?? 0) - RECENT_MS;
  return events.filter((event) => event.timeMs > sinceMs && isNotable(event));
}

/** Returns a finding for the latest event of each problem. `events` must be sorted by time. */
export function findingsOfEvents(
  health: ClusterHealth,
  events: readonly ServiceEvent[],
): readonly Finding[] {
  const latest = new Map<string, ServiceEvent>();
  for (const event of events.filter((each) => isProblem(each, health))) {
    const peer = "peer" in event ? event.peer : undefined;
    latest.set(JSON.stringify([event.node, event.type, codeOf(event), peer]), event);
  }
  return Array.from(latest.values(), findingOfEvent);
}

function isProblem(event: ServiceEvent, { leader }: ClusterHealth): boolean {
  if (event.type === "peerRejected" && !isDecodingFailure(event)) {
    // The cause has been fixed if the peer is taking part in the cluster now. An anonymous caller
    // may be a port scanner, and if it's a member, that member is reported as unreachable.
    if (event.peer === undefined || stateOf(leader, event.peer) === "ok") return false;
  }
  if (bearingOf(event) === "settled") return false;
  return isWarning(event) || isDecodingFailure(event);
}

function findingOfEvent(event: ServiceEvent): Finding {
  const { node, timeMs, text } = event;
  const detail = `${text} (at ${new Date(timeMs).toISOString().slice(11, 19)} UTC)`;
  const kind = kindOf(event);
  const hint = hintOf(event);
  return hint === undefined ? { kind, node, detail } : { kind, node, detail, hint };
}

function kindOf(event: ServiceEvent): Finding["kind"] {
  if (isDecodingFailure(event)) return "fault";
  return codeOf(event) === "QUORATE_SLOW" ? "slow" : "minor";
}

function hintOf(event: ServiceEvent): string | undefined {
  if ("hint" in event && event.hint !== undefined) return event.hint;
  return isDecodingFailure(event) ? DECODING_HINT : undefined;
}

function bearingOf(event: ServiceEvent): "explains" | "settled" | undefined {
  return event.type === "eventsDropped" ? undefined : eventKindOf(event).bearing;
}

function isDecodingFailure(event: ServiceEvent): boolean {
  return DECODING_CODES.has(codeOf(event));
}

function isWarning({ level }: ServiceEvent): boolean {
  return level === "warn" || level === "error";
}

function codeOf(event: ServiceEvent): string {
  return "code" in event ? event.code : "";
}
