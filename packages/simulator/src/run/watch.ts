// Calls the option `onStep` during a run. Watching does not change the run: it draws no random
// numbers and schedules no events.

import type { Message } from "@quorate/contracts";
import { storedStateOf } from "@quorate/contracts/adapter-kit";
import type { NodeStatus } from "@quorate/raft";
import type { Machine } from "../cluster/machine.ts";
import type { Action } from "../faults/action.ts";
import { describeNote, type Note } from "../world/trace.ts";
import type { World } from "../world/world.ts";
import type { NodeView, SimulationStep, StepEvent } from "./step.ts";

/** Calls `onStep` after every event that is in the trace or changes a node. */
export function watch(
  world: World,
  machines: readonly Machine[],
  onStep: (step: SimulationStep) => void,
): void {
  let events: StepEvent[] = [];
  let nodes: readonly NodeView[] = [];
  world.trace.onNote = (note) => events.push(eventOf(note));
  world.afterEvent = () => {
    const next = machines.map((machine, position) => changed(nodes[position], viewOf(machine)));
    if (events.length === 0 && next.every((node, position) => node === nodes[position])) return;
    nodes = next;
    onStep({ atMs: world.nowMs, events, nodes });
    events = [];
  };
}

function eventOf(note: Note): StepEvent {
  const { kind, subject, number, detail } = note;
  const text = describeNote(note);
  switch (kind) {
    case "start":
    case "crash":
    case "wipe":
      return { type: kind, nodeId: subject, text };
    case "fault":
      // The nemesis records the action as the detail. The network does the same with a message.
      return { type: "fault", action: detail as Action, text };
    case "heal":
      return { type: "heal", text };
    case "invoke":
      return {
        type: "invoke",
        nodeId: subject,
        operation: number,
        call: String(detail).trim(),
        text,
      };
    case "ok":
    case "fail":
    case "info":
    case "rejected":
      return { type: kind, client: subject, index: number === 0 ? undefined : number, text };
    default:
      return { type: "message", message: detail as Message, text };
  }
}

function viewOf(machine: Machine): NodeView {
  const { id, log } = machine;
  const condition = conditionOf(machine);
  const status = condition === "running" || condition === "paused" ? machine.status : undefined;
  const { term, votedFor } = status ?? log.hardState;
  const { base, lastIndex, termRuns } = storedStateOf(log).log;
  return {
    id,
    condition,
    term,
    votedFor,
    status: status && pick(status),
    log: { base, lastIndex, termRuns },
  };
}

/** Uses the status of the latest turn. Asking the node would read its clock, and change the run. */
function conditionOf({ running, status, disk, isLost }: Machine): NodeView["condition"] {
  if (isLost) return "lost";
  if (running === undefined) return "down";
  if (disk.failure !== undefined || status?.state === "failed") return "failed";
  if (status === undefined) return "starting";
  return running.process.isPaused ? "paused" : "running";
}

function pick({ role, leaderId, commitIndex, lastApplied }: NodeStatus): NodeView["status"] {
  return { role, leaderId, commitIndex, lastApplied };
}

/** Returns `before` if the node has not changed, so that observers can compare by identity. */
function changed(before: NodeView | undefined, now: NodeView): NodeView {
  return before !== undefined && JSON.stringify(before) === JSON.stringify(now) ? before : now;
}
