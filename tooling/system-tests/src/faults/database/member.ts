// The program that each member runs, as `node member.ts SETTINGS`. It opens the database and
// handles the requests that the test sends over IPC.

import { once } from "node:events";
import { statSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { healthOf } from "@quorate/raft";
import { type Database, openDatabase, type Transaction } from "@quorate/sqlite";
import type { MemberProcess } from "../../members/member-process.ts";
import { reportEvent, serveParent } from "../../members/parent.ts";
import type { Order } from "./adapters.ts";
import { runTransfer, schema, type Transfer, VIEW_QUERY, type View } from "./bank.ts";
import type { Read } from "./checker.ts";
import { walFileIn } from "./database-file.ts";
import type { Step } from "./stops.ts";

export type Settings = {
  readonly id: string;
  readonly data: string;
  readonly members: Readonly<Record<string, string>>;
  readonly retainEntries: number | undefined;
  readonly archive?: string | undefined;
  readonly witness?: boolean;
  readonly stopAt?: Step | undefined;
};

export type DatabaseProcess = MemberProcess<Settings, typeof methods>;

/**
 * Longer timeouts for two-node clusters. With the defaults, an overloaded host could trigger a
 * failover just before the test takes down the node that won it. The other node would then,
 * correctly, wait for the winner to come back.
 */
const pairTiming = { electionTimeoutMs: [1500, 2000], diskStallMs: 60_000 } as const;

const settings: Settings = JSON.parse(process.argv[2] ?? "");
const { id, data, members, retainEntries, archive, witness, stopAt } = settings;
const adapters = new URL("adapters.ts", import.meta.url).href;
const worker = new BroadcastChannel("faults");
const post = worker.postMessage.bind(worker);
const started = Promise.withResolvers<Database["node"]>();
const opened = Promise.withResolvers<Database>();
const noise = new Set(["commitAdvanced", "messageIgnored", "loopStalled"]);
const ordersInFlight: (() => void)[] = [];
/**
 * The WAL size when the disk first ran low on space. It has to be recorded at that moment, because
 * the member may have shrunk the WAL by the time the test checks.
 */
let walBytesWhenFull: number | undefined;
const idleCallers: AbortController[] = [];
/** The number of reads served locally, without contacting another node. */
let localReads = 0;

const methods = {
  transfer: async (transfer: Transfer) => runTransfer(await opened.promise, transfer),
  async read(consistency: Read["consistency"]) {
    const db = await opened.promise;
    // `execute` always uses the database's consistency level, so confirm the read separately.
    if (consistency === "linearizable") await db.router.confirmRead({ consistency });
    const { rows } = await (consistency === "lease" ? db : db.stale).execute<View>(VIEW_QUERY);
    return rows[0];
  },
  async execute(sql: string) {
    const db = await opened.promise;
    return (await db.execute(sql, [], { timeoutMs: Infinity })).rows;
  },
  /** Starts `count` transactions that never commit, and waits until one holds the write lock. */
  async openTransactions(count: number) {
    const db = await opened.promise;
    const begun = Promise.withResolvers<void>();
    for (let number = 0; number < count; number += 1) {
      const caller = new AbortController();
      const aborted = once(caller.signal, "abort");
      idleCallers.push(caller);
      const idle = async (tx: Transaction) => {
        await tx.sql`update accounts set balance = 0`;
        begun.resolve();
        await aborted;
      };
      // Resolve on failure too, since an election could abort them all before any gets the lock.
      db.transaction(idle, { signal: caller.signal }).catch(() => begun.resolve());
    }
    await begun.promise;
  },
  async abortTransactions() {
    for (const caller of idleCallers.splice(0)) caller.abort();
  },
  close: async () => (await opened.promise).close(),
  async status() {
    const { raft } = await started.promise;
    const { role, term, configuration, isDiskLow, incomingSnapshot } = raft.currentStatus();
    return { role, term, voters: configuration.voters, isDiskLow, incomingSnapshot };
  },
  async progress() {
    const status = (await started.promise).raft.currentStatus();
    return { commitIndex: status.commitIndex, archive: status.archive };
  },
  async health() {
    const node = await started.promise;
    const { tolerates, conditions } = healthOf(node);
    const codes = conditions.map(({ code, reason }) => (reason ? `${code}/${reason}` : code));
    return { tolerates, codes, ticket: node.raft.currentStatus().configuration.ticket };
  },
  localReads: async () => localReads,
  walBytesWhenFull: async () => walBytesWhenFull,
  async checkpoint() {
    const { raft } = await started.promise;
    await raft.takeSnapshot();
  },
  async handOver(to: string) {
    const { raft } = await started.promise;
    await raft.transferLeadership(to, { forward: true });
  },
  async order(order: Order) {
    await started.promise;
    post(order);
    await new Promise<void>((resolve) => ordersInFlight.push(resolve));
  },
};

worker.addEventListener("message", (event) => {
  if ((event as MessageEvent).data === "done") ordersInFlight.shift()?.();
  else reportEvent("stopped");
});
serveParent(methods);

const database = await openDatabase({
  id,
  data,
  members,
  archive,
  archiveKey: "none",
  consistency: "lease",
  ...(witness && { witness, raft: pairTiming }),
  storage: { module: adapters, export: "stores", options: { data, stopAt } },
  transport: { module: adapters, export: "transport" },
  // Use low limits so that checkpoints and large transactions happen often.
  pageLimits: { checkpointFrames: 200, largeFrames: 32, partPages: 16 },
  snapshots: { retainEntries },
  onEvent(event) {
    if (noise.has(event.type)) return;
    if (event.type === "spaceChanged" && event.isDiskLow) {
      walBytesWhenFull ??= statSync(walFileIn(data), { throwIfNoEntry: false })?.size;
    }
    reportEvent(event.type, JSON.stringify(event));
  },
});
const tryAdmitLocalRead = database.node.tryAdmitLocalRead.bind(database.node);
database.node.tryAdmitLocalRead = (consistency) => {
  const isLocal = tryAdmitLocalRead(consistency);
  if (isLocal) localReads += 1;
  return isLocal;
};
started.resolve(database.node);
await database.migrate([schema]);
opened.resolve(database);
// Node.js normally writes its compile cache on exit, which never happens when a test kills it.
flushCompileCache();
