// Runs three nodes under light load for an hour, printing their memory and disk usage every minute.
// Each `growth` figure compares the last two quarters of the run, for whichever node grew the most.
// The main result is the combined growth of the data in the main and worker heaps.
//
// To track down a leak, send SIGUSR2 to a node at two different times. Each signal writes snapshots
// of both heaps to the node's working directory. Note that this doubles the node's resident memory
// and may trigger an election.
import assert from "node:assert";
import { globSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { S3Server, s3Credentials } from "@quorate/testkit/s3-server";
import { type Ask, askForAction } from "../control-port.ts";
import { type Benchmark, rounded, type Sample } from "../measure.ts";
import { Activities, type Tally } from "../soak/activities.ts";
import type { Actions, Settings } from "../soak/member.ts";
import { type Reading, trendsOf } from "../soak/trends.ts";
import { visit } from "../soak/visitors.ts";
import { Deployment, type Member, type System } from "../systems/system.ts";

const MiB = 2 ** 20;
/** The length of a round, as a multiple of `sampleMs`. By default, a round lasts one minute. */
const ROUND_LENGTH = 200;
const ask: Ask<Actions> = askForAction;

export function soakBenchmark({ rounds = 60 } = {}): Benchmark {
  return {
    name: "soak",
    group: "soak",
    unit: "MiB",
    needs: ["rclone"],
    isLong: true,
    open: () => (sampleMs, isWarmUp) =>
      isWarmUp ? Number.NaN : soak({ rounds, roundMs: ROUND_LENGTH * sampleMs }),
  };
}

async function soak({ rounds, roundMs }: Record<"rounds" | "roundMs", number>): Promise<Sample> {
  Object.assign(process.env, s3Credentials);
  await using s3 = await S3Server.start();
  await using cluster = await Deployment.start(membersWith(s3.urlOf("soak")));
  using visitors = new Activities();
  for (const member of cluster.members) {
    await cluster.retry(() => ask(member, "beginLoad"), { forMs: 300_000 });
    const { url } = await ask(member, "status");
    visit(visitors, { http: url, tcp: `tcp://127.0.0.1:${member.client}` });
  }

  const histories = new Map(cluster.members.map((member): [Member, Reading[]] => [member, []]));
  const startMs = performance.now();
  for (let round = 1; round <= rounds; round += 1) {
    await delay(Math.max(0, startMs + round * roundMs - performance.now()));
    const archive = sizeMiBOf(s3.directory);
    for (const [member, history] of histories) {
      const reading = { ...(await cluster.retry(() => read(cluster, member))), archive };
      history.push(reading);
      await print(round, member, reading);
    }
  }

  const ofMembers = await Promise.all(cluster.members.map((member) => ask(member, "tallies")));
  checkLoad([...ofMembers.flat(), ...visitors.tallies]);
  return trendsOf([...histories.values()]);
}

/** Runs the nodes from source, so that heap snapshots point to the right line numbers. */
function membersWith(archive: string): System {
  const folder = join(import.meta.dirname, "../soak");
  const probe = ["--expose-gc", "--require", join(folder, "heap-probe.ts")];
  const program = ["--conditions=quorate-source", ...probe, join(folder, "member.ts")];
  return {
    command(own, members) {
      const settings: Settings = { own, members, archive };
      return [process.execPath, ...program, JSON.stringify(settings)];
    },
    status: (member) => ask(member, "status"),
    connect: () => assert.fail("can't connect a client: these nodes generate their own load"),
  };
}

async function read(cluster: Deployment, member: Member): Promise<Omit<Reading, "archive">> {
  const { main, worker, rssBytes, files } = await ask(member, "usage");
  return {
    main: main.dataBytes / MiB,
    worker: worker.dataBytes / MiB,
    code: (main.codeBytes + worker.codeBytes) / MiB,
    external: (main.externalBytes + worker.externalBytes) / MiB,
    rss: rssBytes / MiB,
    handles: main.handles + worker.handles,
    files,
    disk: sizeMiBOf(join(cluster.folder.path, member.id)),
  };
}

async function print(round: number, member: Member, reading: Reading): Promise<void> {
  const { isLeader, term, firstIndex, commitIndex } = await ask(member, "status");
  const figures = Object.entries(reading).map(([name, value]) => `${name}=${rounded(value)}`);
  const raft = `log=${firstIndex}..${commitIndex} term=${term}${isLeader ? " leader" : ""}`;
  console.error(`${round} ${member.id} ${figures.join(" ")} ${raft}`);
}

/**
 * Checks that the workload mostly succeeded, because memory usage would also look flat if the nodes
 * were rejecting their requests.
 */
function checkLoad(tallies: readonly Tally[]): void {
  for (const tally of tallies) console.error(JSON.stringify(tally));
  const failing = tallies.filter(({ completed, failed }) => completed < Math.max(1, failed));
  assert(failing.length === 0, `too few operations succeeded: ${JSON.stringify(failing)}`);
}

/**
 * Returns a directory's size, counting hard-linked files only once and ignoring files that are
 * deleted during the scan.
 */
function sizeMiBOf(directory: string): number {
  const bytesByInode = new Map<number, number>();
  for (const path of globSync("**", { cwd: directory })) {
    const stats = statSync(join(directory, path), { throwIfNoEntry: false });
    if (stats?.isFile()) bytesByInode.set(stats.ino, stats.size);
  }
  return [...bytesByInode.values()].reduce((sum, bytes) => sum + bytes, 0) / MiB;
}
