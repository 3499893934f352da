// Local copies of 10,000 flags follow three real processes through failovers and a restore.
import { join } from "node:path";
import { connect, type LocalCopy, type StateClient } from "@quorate/client";
import type { Register, ServiceState } from "@quorate/counter";
import { type Cluster, quorate, startCluster } from "@quorate/demo/fixtures";
import { until } from "@quorate/demo/wait";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";

type Client = StateClient<ServiceState>;
type Flags = LocalCopy<Register>;

const prefix = "flags/";
const GROUPS = 10;
const FLAGS_PER_GROUP = 1000;

function clientOf(endpoints: readonly string[]): Client {
  const client = connect<ServiceState>({ endpoints, timeoutMs: 60_000 });
  onTestFinished(() => client.close());
  return client;
}

/** Sets every flag in one group to `round`. Atomic and plain batches take turns. */
async function writeGroup(writer: Client, round: number): Promise<void> {
  const group = `${prefix}${round % GROUPS}/`;
  const keys = Array.from({ length: FLAGS_PER_GROUP }, (_, at) => `${group}${at}`);
  await writer.batch((call) => keys.map((key) => call.registers.set({ key, value: round })), {
    atomic: round % 2 === 0,
  });
}

/** Describes what's wrong if a copy has only some of the flags, or only part of a batch. */
function flawsOf(flags: Flags): readonly string[] {
  if (flags.size !== GROUPS * FLAGS_PER_GROUP) return [`the copy has ${flags.size} flags`];
  const versions = new Set<string>();
  for (const [key, { value }] of flags) versions.add(`${key.split("/")[1]}=${Number(value)}`);
  return versions.size === GROUPS ? [] : [`the groups are at ${[...versions].join(" ")}`];
}

async function expectEqualToServer(copies: readonly Flags[], client: Client): Promise<void> {
  const entries: (readonly [string, Register])[] = [];
  let after: string | undefined;
  do {
    const page = await client.read.registers.list({ prefix, after, limit: 1000 });
    entries.push(...page.entries);
    after = page.next;
  } while (after !== undefined);
  const expected = JSON.stringify(entries);
  for (const flags of copies) {
    const isEqual = () => flags.isCurrent && JSON.stringify([...flags]) === expected;
    const wait = { what: "the copy to be current and equal", withinMs: 60_000, everyMs: 200 };
    await until(wait, () => isEqual() || undefined);
  }
}

/** Replaces the cluster with one that starts from `backup`, at the first node's addresses. */
async function restore(cluster: Cluster, backup: string): Promise<void> {
  for (const id of cluster.ids) await cluster.kill(id);
  const data = join(temporaryDirectory(), "restored");
  const args = ["restore", backup, "--data", data, "--cluster", "demo", "--id", "n1"];
  expect(await quorate(args)).toMatchObject({ exitCode: 0 });
  const { peer, url, clientUrl } = cluster.member("n1");
  const n1 = { peer, http: new URL(url).host, client: new URL(clientUrl).host };
  cluster.configure("n1", { data, members: { n1 } });
  await cluster.start("n1");
}

test("a copy ends up equal to the server's flags, and never shows part of a batch", {
  timeout: 300_000,
}, async () => {
  const { cluster, observer } = await startCluster(3);
  const writer = clientOf(cluster.members.map(({ clientUrl }) => clientUrl));
  let round = 0;
  for (; round < GROUPS; round += 1) await writeGroup(writer, round);
  const backup = join(temporaryDirectory(), "backup.snapshot");
  const save = ["snapshot", "save", backup, "--endpoints", cluster.urls.join()];
  expect(await quorate(save)).toMatchObject({ exitCode: 0 });

  const flaws: string[] = [];
  const copies: Flags[] = [];
  /** Opens a copy on each protocol, both served by the leader so that its failure affects them. */
  const openCopies = async (leaderId: string): Promise<void> => {
    const members = [cluster.member(leaderId), ...cluster.members];
    for (const port of ["url", "clientUrl"] as const) {
      const reader = clientOf(members.map((member) => member[port]));
      const flags = await reader.copy.registers.registers({ prefix });
      const check = () => flaws.push(...flawsOf(flags));
      check();
      flags.onChange(check);
      copies.push(flags);
    }
  };

  for (const fault of ["kill", "pause"] as const) {
    const leader = await observer.leader();
    let lastRound = Infinity;
    const writing = (async () => {
      for (; round < lastRound; round += 1) await writeGroup(writer, round);
    })();
    await openCopies(leader.id);
    await cluster[fault](leader.id);
    await observer.leader(leader.term);
    lastRound = round + GROUPS;
    await writing;
    await expectEqualToServer(copies, writer);
    if (fault === "kill") await cluster.start(leader.id);
    else cluster.resume(leader.id);
  }

  await restore(cluster, backup);
  const restored = clientOf([cluster.member("n1").url]);
  await expectEqualToServer(copies, restored);
  expect(copies.map((flags) => flags.get("flags/3/0")?.value)).toEqual([3, 3, 3, 3]);
  await writeGroup(restored, round);
  await expectEqualToServer(copies, restored);
  expect(flaws).toEqual([]);
});
