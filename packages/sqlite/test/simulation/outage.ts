// Requires progress while one member stays down. The faults of the nemesis end by themselves, which
// would hide a cluster that waits for the return of that member.

import type { Member } from "./member.ts";
import type { World } from "./world.ts";

/** Enough for an election, and less than the idle limit of one transaction. */
const PROGRESS_MS = 4000;
const WAITING_TRANSACTIONS = 4;

/** Takes a member down while it has the write lock, and further transactions that wait. */
export async function checkOutage(world: World, members: readonly Member[]): Promise<void> {
  const role = world.seed % 3 === 0 ? "leader" : "follower";
  const inRole = members.filter(({ life }) => life.node?.raft.currentStatus().role === role);
  const victim = world.chance.pick(inRole);
  const { db, process } = victim.life;
  const ended = Promise.withResolvers<void>();
  for (let count = 0; count <= WAITING_TRANSACTIONS; count += 1) {
    db?.transaction((tx) => tx.sql`select 1`.then(() => ended.promise)).catch(() => {});
  }
  await world.sleep(world.chance.between(10, 300));

  const fault = world.chance.pick(["crash", "pause", "isolation"]);
  world.count(`outages of a ${role}`);
  world.note(`lasting ${fault} of ${victim.id}`);
  if (fault === "crash") victim.crash(PROGRESS_MS);
  if (fault === "pause") process.pause();
  if (fault === "isolation") {
    world.network.cut({ from: victim.id });
    world.network.cut({ to: victim.id });
  }

  const survivors = members.filter((member) => member !== victim);
  const working = Promise.all(survivors.map(work));
  const results = await Promise.race([working, world.sleep(PROGRESS_MS).then(() => [false])]);
  if (results.includes(false)) world.report(`no progress: during the ${fault} of ${victim.id}`);
  ended.resolve();
}

/** The statement comes first. Unlike a transaction, it survives an election. */
async function work({ life }: Member): Promise<boolean> {
  for (const operation of ["statement", "transaction", "read", "visit"] as const) {
    if (!(await life.callers?.run(operation))) return false;
  }
  return true;
}
