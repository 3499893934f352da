// Turns a step of the simulator into readable lines: the event, and the changes that it caused in
// the nodes.

import type { NodeView, SimulationStep, StepEvent } from "@quorate/simulator";
import { describeAction } from "./describe-action.ts";
import { describeMessage } from "./describe-message.ts";
import type { Line, ShownStep } from "./report.ts";

/**
 * Describes a step in lines of text. `before` is the state of the nodes after the previous step.
 */
export function narrate(
  { atMs, events, nodes }: SimulationStep,
  before: readonly NodeView[],
): ShownStep {
  const changes = nodes.flatMap((node, position) => {
    const previous = before[position];
    return previous === undefined || previous === node ? [] : changesOf(previous, node);
  });
  // The simulator records a fault after its immediate effects. A reader expects the cause first.
  const faults = events.filter((event) => event.type === "fault");
  const others = events.filter((event) => event.type !== "fault");
  const eventLines = [...faults, ...others].map(lineOf);
  const messages = events.filter((event) => event.type === "message");
  const arrows = messages.map(({ message: { from, to } }) => ({ from, to }));
  return { atMs, lines: [...eventLines, ...changes], arrows, nodes };
}

/** Whether a step has a fault, a violation, or a change in the role or condition of a node. */
export function isLandmark({ lines }: ShownStep): boolean {
  return lines.some(
    ({ kind }) => kind === "fault" || kind === "role" || kind === "node" || kind === "broken",
  );
}

/** Whether a step consists only of heartbeats. */
export function isHeartbeatOnly({ lines }: ShownStep): boolean {
  return lines.every(({ kind }) => kind === "heartbeat");
}

function lineOf(event: StepEvent): Line {
  const at = "index" in event && event.index !== undefined ? `, state at index ${event.index}` : "";
  switch (event.type) {
    case "message":
      return describeMessage(event.message);
    case "start":
      return { kind: "node", text: `${event.nodeId} starts` };
    case "crash":
      return { kind: "node", text: `${event.nodeId} goes down` };
    case "wipe":
      return { kind: "node", text: `${event.nodeId} gets an empty disk` };
    case "fault":
      return { kind: "fault", text: `Fault: ${describeAction(event.action)}` };
    case "heal":
      return { kind: "fault", text: "All faults end" };
    case "invoke":
      return {
        kind: "client",
        text: `A client asks ${event.nodeId}: ${event.call} (operation ${event.operation})`,
      };
    case "ok":
      return { kind: "client", text: `${event.client} gets its result${at}` };
    case "fail":
      return {
        kind: "client",
        text: `${event.client} gets its result: the comparison failed${at}`,
      };
    case "info":
      return {
        kind: "client",
        text: `${event.client} does not learn whether its operation took effect`,
      };
    case "rejected":
      return { kind: "client", text: `${event.client} is rejected: the operation had no effect` };
  }
}

/** Describes how a node changed in one step. */
function changesOf(before: NodeView, now: NodeView): readonly Line[] {
  const { id, condition, term, votedFor, status, log } = now;
  const lines: Line[] = [];
  const add = (kind: Line["kind"], text: string): void => {
    lines.push({ kind, text: `${id} ${text}` });
  };
  // The other conditions have their own events, which `lineOf` describes.
  const conditionTexts: Partial<Record<NodeView["condition"], string>> = {
    paused: "is paused",
    running: before.condition === "paused" ? "resumes" : "is running",
    failed: "stops: its disk has failed",
    lost: "cannot restart from its disk",
  };
  const conditionText = conditionTexts[condition];
  if (condition !== before.condition && conditionText !== undefined) add("node", conditionText);

  const hasNewRole =
    status !== undefined && before.status !== undefined && status.role !== before.status.role;
  if (hasNewRole) add("role", `becomes ${titleOfRole(status.role)} in term ${term}`);
  else if (term !== before.term) add("log", `is now in term ${term}`);
  const isNewVote =
    votedFor !== undefined && (votedFor !== before.votedFor || term !== before.term);
  if (isNewVote && votedFor !== id) add("log", `votes for ${votedFor} in term ${term}`);
  const leaderId = status?.leaderId ?? id;
  if (leaderId !== id && leaderId !== before.status?.leaderId) add("log", `follows ${leaderId}`);

  if (log.lastIndex < before.log.lastIndex) {
    add("log", `removes entries from ${log.lastIndex + 1} on`);
  }
  if (log.lastIndex > before.log.lastIndex) add("log", `has entries up to ${log.lastIndex}`);
  if (log.base.index > before.log.base.index) {
    add("log", `keeps a snapshot instead of entries up to ${log.base.index}`);
  }
  if (status === undefined || before.status === undefined) return lines;
  const { commitIndex, lastApplied } = status;
  if (commitIndex > before.status.commitIndex) {
    add("log", `advances its commit index to ${commitIndex}`);
  }
  if (lastApplied > before.status.lastApplied) {
    add("log", `has applied entries up to ${lastApplied}`);
  }
  return lines;
}

/** Returns the role of a node, or its condition if the node is not running. */
export function titleOf({ status, condition }: NodeView): string {
  return status === undefined || condition === "paused" ? condition : titleOfRole(status.role);
}

function titleOfRole(role: string): string {
  return role === "preCandidate" ? "pre-candidate" : role;
}
