// The application that the `soak` benchmark runs. It writes to and watches both a state table and a
// SQL database, neither of which grows over time.
//
// Usage: `member SETTINGS_AS_JSON`
import { randomBytes, randomInt, randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { openDatabase } from "@quorate/sqlite";
import { defineState, table } from "@quorate/state";
import { serveActions } from "../control-port.ts";
import type { Member } from "../systems/system.ts";
import { Activities, following, watchOnce } from "./activities.ts";
import { measureHeaps } from "./heap-probe.ts";

export interface Settings {
  readonly own: Member;
  readonly members: readonly Member[];
  readonly archive: string;
}

export type Actions = typeof actions;
export type SoakState = { readonly notes: typeof notes };

const ROWS = 50;
const notes = defineState({
  tables: { texts: table<string>("texts") },
  commands: {
    put({ texts }, { key, text }: { key: string; text: string }) {
      texts.set(key, text);
    },
  },
  queries: { get: ({ texts }, key: string) => texts.get(key) },
});

const { own, members, archive }: Settings = JSON.parse(process.argv[2] ?? "");
const db = await openDatabase({
  id: own.id,
  members: Object.fromEntries(members.map((member) => [member.id, addressesOf(member)])),
  data: own.id,
  state: { notes },
  admin: { port: 0, client: own.client },
  archive,
  archiveKey: "none",
  // Lower the retention limits. With the defaults, these histories would still be growing at the
  // end of the run.
  archiveRetentionMs: 7 * 60_000,
  snapshots: { everyEntries: 2000, retainEntries: 1000 },
  stateLimits: { feedBytes: 2 ** 20 },
});
const { node } = db;
const activities = new Activities();

const actions = {
  status() {
    const { role, term, commitIndex, firstIndex } = node.raft.currentStatus();
    return { isLeader: role === "leader", term, commitIndex, firstIndex, url: node.adminUrl ?? "" };
  },

  async beginLoad() {
    await db.ready();
    await db.migrate(["create table notes (id integer primary key, text)"]);
    const followTable = following(() => node.watch.notes.get(own.id));
    const followSql = following(() => db.watch`select max(id), sum(unicode(text)) from notes`);
    activities.repeat("command", 1500, () => node.call.notes.put({ key: own.id, text: anyText() }));
    // The database remembers the last 16,384 commits and 4,096 transactions. Write often enough to
    // reach those limits in the first half of the run, or their growth would look like a leak.
    activities.repeat("statement", 300, writeWithKey);
    activities.repeat("transaction", 800, writeInTransaction);
    activities.repeat("table watch", 1000, followTable);
    activities.repeat("SQL watch", 1000, followSql);
    activities.repeat("new SQL watch", 10_000, () =>
      watchOnce(db.watch`select id from notes where text = ${randomUUID()}`),
    );
  },

  tallies: () => activities.tallies,

  async usage() {
    const heaps = await measureHeaps();
    return { ...heaps, rssBytes: process.memoryUsage.rss(), files: readdirSync("/dev/fd").length };
  },
};

function writeWithKey(): Promise<unknown> {
  const values = [randomInt(ROWS), randomUUID()];
  return db.execute("replace into notes values (?, ?)", values, { idempotencyKey: randomUUID() });
}

function writeInTransaction(): Promise<unknown> {
  return db.transaction((tx) => tx.sql`replace into notes values (${ROWS}, ${anyText()})`);
}

/**
 * Returns random text that's long enough for the log to fill and delete several files within an
 * hour.
 */
function anyText(): string {
  return randomBytes(6000).toString("base64");
}

function addressesOf({ peer, client }: Member) {
  return { peer: `127.0.0.1:${peer}`, client: `127.0.0.1:${client}` };
}

serveActions(actions, own.http);
