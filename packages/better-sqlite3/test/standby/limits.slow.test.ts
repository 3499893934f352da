// The exact moments at which standby mode acts. Real messages would shift every poll by a few
// milliseconds, so these tests script the node's responses instead.

import { QuorateError } from "@quorate/contracts";
import type { Database } from "@quorate/sqlite";
import { expect, test, vi } from "vitest";
import { VacancyCheck } from "../../src/node-thread/vacancy.ts";
import { StandbyCluster } from "../support/standby-cluster.ts";

const POLL_MS = 200;
const timeout = new QuorateError({
  code: "QUORATE_PROPOSAL_TIMEOUT",
  message: "it timed out",
  outcome: "unknown",
});

/** Starts an active node, and advances the clock to halfway between two of its polls. */
async function startActive() {
  const cluster = await StandbyCluster.startNodes();
  const active = cluster.startApplication(cluster.leader);
  const { clock } = cluster;
  const activeAtMs = await cluster.settle(active.standby.active.then(() => clock.now()));
  await clock.run(activeAtMs + POLL_MS / 2 - clock.now());
  return { cluster, active, node: active.database.node };
}

function reportLeader({ node }: Database, leaderId: string | undefined): void {
  const status = { ...node.raft.currentStatus(), leaderId };
  vi.spyOn(node.raft, "currentStatus").mockReturnValue(status);
}

/** Calls `read` after `ms` and again one poll later, and returns both values. */
async function around<Value>({ clock }: StandbyCluster, ms: number, read: () => Value) {
  await clock.run(ms);
  const before = read();
  await clock.run(POLL_MS);
  return [before, read()];
}

test("the active node steps down after more than 5 seconds without a leader", async () => {
  const { cluster, active } = await startActive();

  reportLeader(active.database, undefined);

  expect(await around(cluster, 5000, () => active.losses)).toEqual([0, 1]);
});

test("the active node steps down 10 seconds after a large transaction ends", async () => {
  const { cluster, active, node } = await startActive();
  const busyUntilMs = cluster.clock.now() + 900;
  vi.spyOn(active.database.router.link, "busyUntilMs", "get").mockReturnValue(busyUntilMs);

  const catchUp = vi.spyOn(node, "catchUp").mockReturnValue(new Promise(() => {}));

  expect(await around(cluster, 10_800, () => active.losses)).toEqual([0, 1]);
  // Requests mustn't pile up behind the one that's stuck.
  expect(catchUp).toHaveBeenCalledTimes(1);
});

test("the active node retries a failed transfer after a minute", async () => {
  const { cluster, active, node } = await startActive();
  const transfer = vi.spyOn(node.raft, "transferLeadership").mockRejectedValue(timeout);
  vi.spyOn(node, "catchUp").mockResolvedValue();

  reportLeader(active.database, cluster.follower.node.id);

  expect(await around(cluster, 60_000, () => transfer.mock.calls.length)).toEqual([1, 2]);
});

test("a follower claims the role once it has been vacant for 3 seconds", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { follower } = cluster;
  vi.spyOn(follower.node, "catchUp").mockResolvedValue();
  const claim = vi.spyOn(follower.router.link, "raiseFence").mockResolvedValue();

  cluster.startApplication(follower);

  expect(await around(cluster, 2900, () => claim.mock.calls.length)).toEqual([0, 1]);
});

test("a node restarts, once, if it hasn't seen its claim's result after 10 seconds", async () => {
  const cluster = await StandbyCluster.startNodes();
  const { leader } = cluster;
  vi.spyOn(leader.node, "catchUp").mockResolvedValueOnce().mockRejectedValue(timeout);
  vi.spyOn(leader.router.link, "raiseFence").mockRejectedValue(timeout);

  const instance = cluster.startApplication(leader);

  expect(await around(cluster, 9900, () => instance.losses)).toEqual([0, 1]);
  await cluster.clock.run(1000);
  expect(instance.lines).toEqual([expect.stringContaining("catch up with the leader")]);
});

const SEVEN_SECONDS = [1000, 2000, 3000, 4000, 5000, 6000, 7000];

test.each([
  ["after 8 seconds of silence", [...SEVEN_SECONDS, 7999, 8000]],
  ["8 seconds after it last responded", [...SEVEN_SECONDS, 0, ...SEVEN_SECONDS, 7999, 8000]],
  ["7 seconds after a pause", [60_000, ...SEVEN_SECONDS.map((ms) => 60_000 + ms)]],
  ["eventually, if every check is slow", [...SEVEN_SECONDS, 8000].map((ms) => 5 * ms)],
])("the active node counts as gone %s", async (_, silences) => {
  const cluster = await StandbyCluster.startNodes();
  const { leader, follower } = cluster;
  const view = await cluster.settle(leader.node.leaderView());
  const holder = { nodeId: follower.node.id, runId: follower.engine.runId };
  const vacancy = new VacancyCheck(leader);

  const verdicts: boolean[] = [];
  for (const lastContactMs of silences) {
    const members = view?.members.map((member) => ({ ...member, lastContactMs })) ?? [];
    vi.spyOn(leader.node, "leaderView").mockResolvedValue(view && { ...view, members });
    verdicts.push(await vacancy.isGone(holder));
  }

  expect(verdicts.indexOf(true)).toBe(silences.length - 1);
});
