// Runs the recovery and restore scripts from docs/library/production.md against real files.
import { execFile } from "node:child_process";
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { directoryArchive } from "@quorate/archive-directory";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { memoryNetwork } from "@quorate/memory";
import {
  type DurableStateMachine,
  RaftNode,
  type RaftStartOptions,
  recoverCluster,
  restoreCluster,
  type StateMachine,
} from "@quorate/raft";
import { fileLogStorage, files } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFinished, test } from "vitest";
import { fileNameOf } from "../../src/guides/snippets.ts";
import { readBlocks } from "../../src/guides/tutorial.ts";

type Options = RaftStartOptions<string, number, number>;
type Node = RaftNode<string, number, number>;
type Data = (directory: string) => Pick<Options, "storage" | "stateMachine">;

const example = new URL("../../../../examples/sqlite-machine.ts", import.meta.url).href;
const {
  SqliteMachine,
}: { SqliteMachine: new (directory: string) => DurableStateMachine<string, number, number> } =
  await import(example);

const patience = { forward: true, timeoutMs: 30_000 };
const members = { n1: "10.0.0.1:7100", n2: "10.0.0.2:7100", n3: "10.0.0.3:7100" };
const bootstrapUntil = new Date(Date.now() + 3_600_000).toISOString();

/** Counts every command, so that one added by the recovery would show up in the result. */
function counter(): StateMachine<string, number, number> {
  let count = 0;
  return {
    apply: (commands) => commands.map(() => (count += 1)),
    query: () => count,
    snapshot: () => Buffer.from(String(count)),
    restore: async (chunks) => void (count = Number(await text(chunks))),
  };
}

const classic: Data = (directory) => ({ storage: files(directory), stateMachine: counter() });

function durable(directory: string) {
  const storage = fileLogStorage({ directory: join(directory, "log") });
  return { storage, stateMachine: new SqliteMachine(join(directory, "state")) };
}

async function start(options: Options): Promise<Node> {
  const snapshots = { retainEntries: 0 };
  const node = await RaftNode.start({ cluster: "orders", snapshots, onEvent() {}, ...options });
  onTestFinished(() => node.close());
  return node;
}

/** Returns a function that starts a member of one cluster, whose archive is under `root`. */
function siteIn(root: string, data: Data) {
  const network = memoryNetwork();
  mkdirSync(join(root, "archive"), { recursive: true });
  return (id: string, directory: string) =>
    start({
      id,
      members,
      bootstrapUntil,
      transport: network.transport(id),
      archive: directoryArchive(join(root, "archive")),
      archiveKey: archiveKeys.right,
      ...data(join(root, directory)),
    });
}

/** Writes three commands with a snapshot before the last one, and then stops the nodes. */
async function writeThreeAndStop(nodes: readonly Node[]): Promise<void> {
  for (const node of nodes) await node.ready({ timeoutMs: patience.timeoutMs });
  await nodes[0]?.propose(Buffer.from("hits"), patience);
  await nodes[0]?.propose(Buffer.from("hits"), patience);
  for (const node of nodes) await node.takeSnapshot();
  await nodes[0]?.propose(Buffer.from("hits"), patience);
  await Promise.all(nodes.map((node) => node.close()));
}

async function countOn(node: Node): Promise<number> {
  await node.ready({ timeoutMs: patience.timeoutMs });
  const { result } = await node.query("hits", patience);
  return result;
}

/** Runs one of the guide's scripts, with its paths moved under `root`. */
async function runScript(root: string, name: string): Promise<void> {
  const block = readBlocks("docs/library/production.md").find((each) => fileNameOf(each) === name);
  if (block === undefined) throw new Error(`the guide doesn't have a script called "${name}"`);
  const code = block.code
    .replaceAll("/var/lib/orders", root)
    .replaceAll("/mnt/backups/orders", join(root, "archive"));
  const placeholder = `import { SqliteMachine as OrdersMachine } from "${example}";\n`;
  writeFileSync(join(root, "script.mts"), placeholder + code);
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(root, "node_modules"));
  const args = ["script.mts"];
  const env = { ...process.env, ARCHIVE_KEY: archiveKeys.right };
  await promisify(execFile)(process.execPath, args, { cwd: root, env });
}

test.each([
  { script: "recover.ts", data: classic },
  { script: "restore.ts", data: classic },
  { script: "recover_durable.ts", data: durable },
])("$script brings back the state, and an empty node can join", async ({ script, data }) => {
  const root = temporaryDirectory();
  const old = siteIn(root, data);
  await writeThreeAndStop(await Promise.all([old("n1", "raft"), old("n2", "2"), old("n3", "3")]));
  renameSync(join(root, "raft"), join(root, "raft-old"));

  await runScript(root, script);

  const rebuilt = siteIn(root, data);
  const first = await rebuilt("n1", "raft");
  expect(await countOn(first)).toBe(3);
  const second = await rebuilt("n2", "2-new");
  const change = { type: "addLearner", id: "n2", address: members.n2, promotes: true } as const;
  await first.changeMembership([change]);
  expect(await countOn(second)).toBe(3);
});

test("a durable state machine is restored from the archive", async () => {
  const root = temporaryDirectory();
  const alone = await start(durable(join(root, "old")));
  await writeThreeAndStop([alone]);
  // Turn the archive on late, so that it starts with a snapshot rather than the first entry.
  const archive = directoryArchive(temporaryDirectory());
  await writeThreeAndStop([
    await start({ ...durable(join(root, "old")), archive, archiveKey: "none" }),
  ]);

  const { storage, stateMachine } = durable(join(root, "new"));
  const into = { storage, snapshots: { store: stateMachine.snapshots } };
  await restoreCluster({ from: archive, into, id: "n1" });

  expect(await countOn(await start(durable(join(root, "new"))))).toBe(6);
});

test("a cluster on NATS and SQLite storage is recovered without an address", async () => {
  const root = temporaryDirectory();
  await using broker = await NatsServer.start();
  const startIn = (directory: string) =>
    start({
      bootstrapUntil,
      storage: sqlite(join(root, directory)),
      transport: nats({ servers: broker.url, codec: msgpackCodec() }),
      stateMachine: counter(),
    });
  await writeThreeAndStop(await Promise.all(["a", "b", "c"].map(startIn)));

  await recoverCluster({ from: sqlite(join(root, "a")), into: sqlite(join(root, "d")), id: "n1" });

  const nodes = [await startIn("d"), await startIn("e"), await startIn("f")];
  expect(await Promise.all(nodes.map(countOn))).toEqual([3, 3, 3]);
  await Promise.all(nodes.map((node) => node.close()));
});
