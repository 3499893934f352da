// Three releases of a ledger. Each write replaces the last write of an account, and leaves an entry
// in a journal. So the final journal shows which calls took effect, how often, and in which order.
import { type Context, defineState, rejection, table, type WritableTables } from "@quorate/state";

export type Write = {
  /** Unique in a run. */
  readonly id: number;
  readonly account: string;
  /** How the command ends if the account has an odd number of writes. */
  readonly ifOdd: "write" | "reject" | "throw";
  /** Takes the account's lease for this long, if it is free. 0 for none. */
  readonly ttlMs: number;
  readonly blobBytes: number;
  readonly resultBytes: number;
};

export type JournalEntry = Write & {
  /** The id of the write that this one replaced. */
  readonly previous: number | null;
  /** How often the write took effect. */
  readonly runs: number;
  readonly revision: number;
  readonly elapsedMs: number;
  readonly hasLease: boolean;
  /** Differs between releases, and between two runs of the command. */
  readonly stamp: string;
};

const tables = {
  accounts: table<{ last: number; writes: number }>("accounts"),
  journal: table<JournalEntry>("journal"),
  leases: table<number>("leases"),
  blobs: table<string>("blobs"),
};

type Tables = WritableTables<typeof tables>;

/** Returns a command whose entries carry the stamp. */
function writing(stamp: () => string) {
  return ({ accounts, journal, leases, blobs }: Tables, write: Write, context: Context) => {
    const { id, account, ifOdd, ttlMs, blobBytes, resultBytes } = write;
    const { last: previous = null, writes = 0 } = accounts.get(account) ?? {};
    accounts.set(account, { last: id, writes: writes + 1 });
    if (writes % 2 === 1 && ifOdd === "reject") return rejection("ODD", { previous });
    if (writes % 2 === 1 && ifOdd === "throw") throw new Error(`odd after write ${previous}`);
    const hasLease = ttlMs > 0 && !leases.has(account);
    if (hasLease) leases.set(account, id, { ttlMs });
    if (blobBytes > 0) blobs.set("blob", String(id % 10).repeat(blobBytes));
    const runs = (journal.get(String(id))?.runs ?? 0) + 1;
    const { revision, elapsedMs } = context;
    const entry = { ...write, previous, runs, revision, elapsedMs, hasLease, stamp: stamp() };
    journal.set(String(id), entry);
    return { entry, padding: "x".repeat(resultBytes) };
  };
}

const first = defineState({
  tables,
  commands: {
    write: writing(() => `first ${Date.now()}`),
    removed: writing(() => `removed ${new Date().toISOString()}`),
  },
  queries: {
    last: ({ accounts }, account: string) => accounts.get(account)?.last ?? null,
    journal: ({ journal }) => Array.from(journal.entries(), ([, entry]) => entry),
    leases: ({ leases }) => leases.size,
  },
});

const second = defineState({
  tables,
  queries: first.queries,
  commands: {
    ...first.commands,
    write: writing(() => `second ${Math.random()}`),
    added: writing(() => crypto.randomUUID()),
  },
});

/** Adds a table, which the earlier releases must keep although they do not define it. */
const third = defineState({
  queries: first.queries,
  tables: { ...tables, latest: table<number>("latest") },
  commands: {
    write(all, write: Write, context) {
      all.latest.set("id", write.id);
      return writing(() => crypto.getRandomValues(new Uint8Array(4)).join())(all, write, context);
    },
    added: second.commands.added,
  },
});

export const releases = [{ ledger: first }, { ledger: second }, { ledger: third }] as const;
