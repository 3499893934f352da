// One run: three members with real nodes, engines, stores and SQLite files, in virtual time.
// Callers work on every member while faults strike. Then the faults end, and everything is checked.
//
//   bank.ts       the database, and what each read must show
//   callers.ts    the operations
//   history.ts    the checks of what the callers were told
//   nemesis.ts    the faults; process.ts, disk.ts and proposals.ts make them possible
//   outage.ts     the check of progress while a member stays down

import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { databasePath } from "../../src/pages/file-names.ts";
import type { Bank, Entry } from "./bank.ts";
import { operationWeights } from "./callers.ts";
import { History } from "./history.ts";
import { Member, memberIds, type Profile } from "./member.ts";
import { Nemesis } from "./nemesis.ts";
import { checkOutage } from "./outage.ts";
import { countSituations } from "./situations.ts";
import { World } from "./world.ts";

export type Run = Pick<World, "counts" | "violations" | "trace">;

const FAULTY_MS = 12_000;
const RECOVERY_MS = 60_000;

export async function simulate(seed: number): Promise<Run> {
  const parent = existsSync("/dev/shm") ? "/dev/shm" : tmpdir();
  const world = new World(seed, mkdtempSync(join(parent, "quorate-simulation-")));
  const stopCounting = countSituations(world);
  const history = new History(world);
  const parts = { world, history, profile: drawProfile(world) };
  const members = memberIds.map((id) => new Member(id, parts));
  try {
    await world.clock.settle(live(world, members, history));
  } catch (error) {
    world.report(`no progress: ${String(error)}`);
  } finally {
    await world.clock.settle(Promise.all(members.map((member) => member.stop())));
    stopCounting();
    rmSync(world.root, { recursive: true, force: true });
  }
  return world;
}

function drawProfile({ chance, seed }: World): Profile {
  const limits = {
    checkpointFrames: chance.pick([12, 40, 150]),
    largeFrames: chance.pick([6, 16]),
    partPages: chance.pick([2, 5]),
  };
  const weights = { ...operationWeights, schema: chance.pick([1, 3, 20]) };
  const retainEntries = chance.pick([0, 20, 500]);
  return {
    limits,
    weights,
    retainEntries,
    idleMs: chance.pick([60, 250]),
    hasWorker: seed % 2 === 0,
  };
}

async function live(world: World, members: readonly Member[], history: History): Promise<void> {
  const nemesis = new Nemesis(world, members);
  const areUp = () => members.every(({ life }) => life.process.isAlive && life.db !== undefined);
  nemesis.heal();
  await until(world, "the start", areUp);
  world.isFaulty = true;
  const endMs = world.clock.now() + FAULTY_MS;
  while (world.clock.now() < endMs && world.violations.length === 0) {
    nemesis.strike();
    await world.sleep(world.chance.between(20, 1000));
  }
  world.isFaulty = false;
  nemesis.heal();
  for (const member of members) member.isCalling = false;
  if (world.violations.length > 0) return;
  const areIdle = () => members.every(({ activeCallers }) => activeCallers === 0);
  await until(world, "the recovery", () => areUp() && areIdle());
  // The last election may still be in progress, and a lost caller may still have the write lock.
  await world.sleep(6000);
  await checkOutage(world, members);
  nemesis.heal();
  await until(world, "the return from the outage", areUp);
  // A former leader must learn of its successor, or it would lose the next transaction.
  await world.sleep(1000);
  for (const { id, life } of members) {
    for (const operation of ["documents", "transaction", "read", "visit"] as const) {
      if (!(await life.callers?.run(operation))) world.report(`no progress: ${operation} on ${id}`);
    }
  }
  const databases = members.flatMap(({ life }) => life.db ?? []);
  await checkEnd(world, databases, history);
}

async function checkEnd(world: World, databases: readonly Bank[], history: History) {
  const digests = new Set<string>();
  for (const db of databases) {
    const ledger = await db.sql<Entry>`select * from ledger order by position`;
    if (db === databases[0]) history.check(ledger, await db.node.read.visits.count());
    const report = JSON.stringify(await db.stale.sql`pragma integrity_check`);
    if (report !== '[{"integrity_check":"ok"}]') {
      world.report(`corrupted: ${db.node.id}: ${report}`);
    }
    await db.node.takeSnapshot();
    const { engine } = db;
    const { directory } = engine;
    const file = readFileSync(databasePath({ directory, generation: engine.generation }));
    digests.add(createHash("sha256").update(file).digest("hex"));
  }
  world.note(`the files have the digests ${[...digests].join()}`);
  if (digests.size !== 1) world.report("diverged: the files differ");
}

async function until(world: World, what: string, isReached: () => boolean): Promise<void> {
  const endMs = world.clock.now() + RECOVERY_MS;
  while (!isReached()) {
    if (world.clock.now() > endMs) throw new Error(`${what} takes more than ${RECOVERY_MS} ms`);
    await world.sleep(100);
  }
}
