// Reverts an idle leader's VM to a memory snapshot. The `revert` fault can't do that, because it has
// to restart the process when it takes the snapshot, and a restarted leader is no longer a leader.
//
// A process can't be copied, but a run can, because it's deterministic. So we execute the same run
// twice and freeze the copy, whose leader then serves as the snapshot. After the original has
// accepted more writes and gone idle, we put the frozen leader on the original's network.

import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import { mayPutBack } from "../faults/budget.ts";
import { SeededRandom } from "../world/random.ts";
import { failOnViolation, type Run, runUntil } from "./run.ts";

/** How often a node starts a new generation of its store, by which peers recognize an old copy. */
const GENERATION_MS = 60_000;
/** Peers allow for messages that are in flight for this long after a generation has ended. */
const IN_FLIGHT_MS = 5000;
/** How long the clients write after the snapshot has been taken. */
const WRITE_MS = 400;
/** How long the reverted leader gets to commit an entry. */
const REVERTED_MS = 500;

/**
 * Continues two identical runs that have finished, and checks that the reverted leader doesn't
 * commit anything. Returns false if the cluster's peers couldn't detect such a revert.
 */
export async function revertIdleLeader(original: Run, copy: Run): Promise<boolean> {
  const random = new SeededRandom(original.cluster.settings.seed);
  // The peers' generations must stay the same, or the reverted leader won't accept their responses.
  // That's most likely if the snapshot is taken just before the leader's own generation ends.
  const earlyMs = random.between(WRITE_MS, 3000);
  for (const run of [original, copy]) {
    await idleUntilNextGeneration(run);
    await idle(run, GENERATION_MS - earlyMs);
  }
  const { cluster, clients } = original;
  const [leader, snapshot] = [cluster.leader, copy.cluster.leader];
  if (leader === undefined || snapshot === undefined) return false;

  clients.isClosing = false;
  clients.start();
  await idle(original, WRITE_MS);
  clients.isClosing = true;
  await idleUntilNextGeneration(original);
  await idle(original, IN_FLIGHT_MS + random.between(1000, 5000));
  if (!mayPutBack(cluster, leader, snapshot.durable)) return false;

  cluster.world.trace.note("fault", "revertsLeader", 0, { node: leader.id });
  transplant(snapshot, { from: copy.cluster, to: cluster });
  await proposeAfterRevert(snapshot, { original, copy });
  return true;
}

/** Replaces a node in the original cluster with the same node from the copy. */
function transplant({ id }: Machine, { from, to }: Record<"from" | "to", Cluster>): void {
  to.network.redirect(id, from.network);
  const replaced = to.machines.filter((machine) => machine.id === id);
  const unused = from.machines.filter((machine) => machine.id !== id);
  for (const machine of unused) from.network.redirect(machine.id, to.network);
  for (const { running } of [...replaced, ...unused]) {
    if (running !== undefined) running.process.isPaused = true;
  }
}

async function proposeAfterRevert(
  { id, running }: Machine,
  { original, copy }: Record<"original" | "copy", Run>,
): Promise<void> {
  const node = running?.node;
  if (node === undefined) return;
  const { lastIndex } = node.currentStatus();
  // The command's content doesn't matter, because it must never be committed.
  node.propose(new Uint8Array(1)).catch(() => {});
  copy.cluster.world.promisesSettled();
  for (let elapsedMs = 0; elapsedMs < REVERTED_MS; elapsedMs += 1) {
    // The copy's checkers only see half of what happens from here on, so we ignore their findings.
    for (const { cluster } of [copy, original]) await cluster.world.run(cluster.world.nowMs + 1);
    if (node.currentStatus().commitIndex > lastIndex) {
      const finding =
        `leader "${id}" committed index ${lastIndex + 1} after it was reverted to a memory ` +
        "snapshot, although all of its peers had seen a later generation of its store";
      original.cluster.report("acknowledged writes", finding);
    }
    failOnViolation(original);
  }
}

async function idleUntilNextGeneration(run: Run): Promise<void> {
  const { leader } = run.cluster;
  if (leader === undefined) return;
  const { generation } = leader.durable;
  await runUntil(run, () => leader.durable.generation > generation, {
    limitMs: 2 * GENERATION_MS,
    finding: () => `node "${leader.id}" didn't start a new generation of its store`,
  });
}

async function idle(run: Run, ms: number): Promise<void> {
  const { world } = run.cluster;
  await world.run(world.nowMs + ms);
  failOnViolation(run);
}
