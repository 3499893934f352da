// Finishes an application run once the faults have stopped, by checking that every node can serve
// calls again. If `settle` is set, it then moves all nodes to the same release, waits for `main` to
// return, and runs the user's check.

import { messageOf } from "@quorate/contracts";
import type { State } from "@quorate/state";
import type { Machine } from "../cluster/machine.ts";
import { serveDuringStall } from "../run/during-stall.ts";
import { membersOf, serveDuringOutage } from "../run/run.ts";
import type { RunUntil } from "../run/until.ts";
import type { Application, Program } from "./application.ts";
import { noApplicationFaults } from "./faults.ts";
import type { Settling } from "./options.ts";

const DEFAULT_TIMEOUT_MS = 60_000;

export async function endApplication(application: Application, until: RunUntil): Promise<void> {
  const { settle } = application.options;
  application.faults.strengths = noApplicationFaults;
  // Check this before deploying the final release, because the restart would hide a hung node.
  await untilServing(application, until);
  await serveDuringOutage(application.cluster, until, (victims) => {
    const unserved = probeMembers(application);
    const hasLeader = () => application.cluster.leader !== undefined;
    return () => hasLeader() && unserved().every((machine) => victims.includes(machine));
  });
  await serveDuringStall(application.cluster, until);
  if (settle !== undefined) {
    deploy(application, settle);
    await untilServing(application, until);
    await endPrograms(application, settle, until);
    await runCheck(application, settle, until);
  }
  application.isClosed = true;
}

/** Returns the name used for a release in fault scripts and failure reports. */
export function nameOfRelease(release: number): string {
  return `release ${release}`;
}

function deploy({ cluster, options }: Application, settle: Settling<State>): void {
  const name = nameOfRelease(settle.release ?? options.releases.length - 1);
  for (const machine of cluster.machines) {
    if (cluster.rollout.buildOf(machine.id).name === name) continue;
    cluster.rollout.assign(machine.id, name);
    if (machine.running !== undefined) machine.start();
  }
}

/**
 * Probes each member with `ready()`, which requires a commit. Returns a function that lists the
 * members that aren't ready yet.
 */
function probeMembers(application: Application): () => readonly Machine[] {
  const probes = new Map<Program, "waiting" | "served">();
  const isServed = (machine: Machine): boolean => {
    const program = application.programOf(machine);
    if (program === undefined) return false;
    if (!probes.has(program)) {
      probes.set(program, "waiting");
      program.context.node.ready().then(
        () => probes.set(program, "served"),
        () => probes.delete(program),
      );
    }
    return probes.get(program) === "served";
  };
  return () => membersOf(application.cluster).filter((machine) => !isServed(machine));
}

function untilServing(application: Application, until: RunUntil): Promise<void> {
  const { cluster } = application;
  const unserved = probeMembers(application);
  const limitMs = cluster.settings.recoveryMs;
  return until(() => cluster.leader !== undefined && unserved().length === 0, {
    limitMs,
    finding: () =>
      `${idsOf(unserved())} didn't become ready within ${limitMs} ms, even with faults disabled`,
  });
}

async function endPrograms(application: Application, settle: Settling<State>, until: RunUntil) {
  const { cluster } = application;
  const { calmMs = 0, timeoutMs = DEFAULT_TIMEOUT_MS } = settle;
  const calmUntilMs = cluster.world.nowMs + calmMs;
  await until(() => cluster.world.nowMs >= calmUntilMs, { limitMs: Infinity, finding: () => "" });
  application.ending.abort();
  const isBusy = (machine: Machine) => application.programOf(machine)?.hasReturned !== true;
  const busy = () => membersOf(cluster).filter(isBusy);
  await until(() => cluster.leader !== undefined && busy().length === 0, {
    limitMs: timeoutMs,
    property: "settling",
    finding: () =>
      `\`main\` didn't return on ${idsOf(busy())} within ${timeoutMs} ms; make sure it returns ` +
      "when its `signal` is aborted, or increase `settle.timeoutMs`",
  });
  // On a node that was removed from the cluster, `main` may never return. Crash those nodes so that
  // they can't write during the check.
  for (const machine of cluster.machines.filter(isBusy)) {
    machine.isRetired = true;
    machine.crash();
  }
}

async function runCheck(application: Application, settle: Settling<State>, until: RunUntil) {
  const { cluster } = application;
  const { check, timeoutMs = DEFAULT_TIMEOUT_MS } = settle;
  const [machine] = membersOf(cluster);
  const program = machine && application.programOf(machine);
  if (program === undefined) throw new Error("can't run `settle.check` because no node is running");
  let hasEnded = false;
  const run = async (): Promise<void> => {
    try {
      await check(program.context);
    } catch (cause) {
      cluster.violation ??= { property: "final state", finding: messageOf(cause), cause };
    }
    hasEnded = true;
  };
  void run();
  await until(() => hasEnded, {
    limitMs: timeoutMs,
    property: "settling",
    finding: () =>
      `\`settle.check\` didn't finish within ${timeoutMs} ms; increase \`settle.timeoutMs\``,
  });
}

function idsOf(machines: readonly Machine[]): string {
  return machines.map(({ id }) => id).join(", ") || "the cluster";
}
