// The figures in the report, and the measurements that each figure compares.
import { median, medianRatio, rounded, type Series } from "./measure.ts";

interface Row {
  readonly title: string;
  /** The name of Quorate's series, without the prefix of its section. */
  readonly of: string;
  readonly against?: readonly [label: string, series: string];
  /** Combines the samples. Default: the median, and the median of the rounds' ratios. */
  readonly by?: (samples: readonly number[]) => number;
}

export interface Figure {
  readonly title: string;
  readonly unit: string;
  readonly value: number;
  readonly other?: { readonly label: string; readonly value: number };
  /** Absent if the other value is absent or 0. */
  readonly ratio?: number;
}

const sum = (samples: readonly number[]): number =>
  samples.reduce((total, each) => total + each, 0);
const max = (samples: readonly number[]): number => Math.max(...samples);

const libraryRows: readonly Row[] = [
  besideHashicorp("Proposals, 1 in flight", "write-1"),
  besideHashicorp("Proposals, 16 in flight", "write-16"),
  besideHashicorp("Proposals, 256 in flight", "write-256"),
  besideHashicorp("Proposals of 4 KiB, 256 in flight", "medium"),
  besideHashicorp("Proposals of 512 KiB, 4 in flight", "large"),
  besideHashicorp("Bulk load, 16 MiB in flight", "bulk"),
  { title: "Bulk load: elections (sum)", of: "bulk-elections", by: sum },
  { title: "Bulk load: failed calls (sum)", of: "bulk-failed", by: sum },
  besideHashicorp("Forwarded proposals, 1 in flight", "forward-1"),
  besideHashicorp("Forwarded proposals, 256 in flight", "forward-256"),
  besideHashicorp("Linearizable queries, 1 in flight", "read-1"),
  besideHashicorp("Linearizable queries, 256 in flight", "read-256"),
  besideHashicorp("Proposals, cold", "cold"),
  {
    title: "Empty directories to first committed proposal",
    of: "cold-first-write",
    against: ["hashicorp/raft", "cold-hashicorp-first-write"],
  },
];

const adapterRows: readonly Row[] = [
  { title: "TLS", of: "tls", replaces: "plain TCP" },
  { title: "NATS", of: "nats", replaces: "plain TCP" },
  { title: "Log in SQLite", of: "sqlite", replaces: "files" },
  { title: "JSON", of: "json", replaces: "MessagePack" },
].flatMap(({ title, of, replaces }) =>
  [1, 256].map((inFlight) => ({
    title: `${title}, ${inFlight} in flight`,
    of: `${of}-${inFlight}`,
    against: [replaces, `write-${inFlight}`] as const,
  })),
);

const keyRows: readonly Row[] = [
  {
    title: "Durable writes, 256 in flight on 4 connections",
    of: "write",
    against: ["etcd", "write-etcd"],
  },
  {
    title: "Durable writes, 256 in flight on 1 connection",
    of: "connections-1",
    against: ["etcd", "connections-1-etcd"],
  },
  {
    title: "Durable writes, 256 connections",
    of: "connections-256",
    against: ["etcd", "connections-256-etcd"],
  },
  {
    title: "Durable writes over HTTP, 256 connections",
    of: "http",
    against: ["etcd", "connections-256-etcd"],
  },
  {
    title: "Writes beside Redis, 4 connections",
    of: "write",
    against: ["Redis, no WAIT", "write-redis"],
  },
  {
    title: "Writes beside Redis, 256 connections",
    of: "connections-256",
    against: ["Redis, no WAIT", "connections-256-redis"],
  },
  {
    title: "Server CPU for a write, 4 connections",
    of: "write-servers-cpu",
    against: ["etcd", "write-etcd-servers-cpu"],
  },
  {
    title: "Server CPU for a write, 256 connections",
    of: "connections-256-servers-cpu",
    against: ["etcd", "connections-256-etcd-servers-cpu"],
  },
  {
    title: "Server CPU for a write over HTTP",
    of: "http-servers-cpu",
    against: ["etcd", "connections-256-etcd-servers-cpu"],
  },
  {
    title: "Server CPU beside Redis, 256 connections",
    of: "connections-256-servers-cpu",
    against: ["Redis, WAIT 1", "connections-256-redis-wait-servers-cpu"],
  },
  { title: "Batches of 100, 32 in flight", of: "batch", against: ["single calls", "write"] },
  { title: "1,000,000 keys", of: "million", against: ["1,000 keys", "write"] },
  { title: "Values of 512 KiB, 8 in flight", of: "large", against: ["etcd", "large-etcd"] },
  { title: "Linearizable reads, 256 in flight", of: "read", against: ["etcd", "read-etcd"] },
  { title: "Five nodes", of: "nodes-5", against: ["three nodes", "write"] },
  { title: "Seven nodes", of: "nodes-7", against: ["three nodes", "write"] },
  { title: "Write p50, cold", of: "cold", against: ["etcd", "cold-etcd"] },
  { title: "Write p50, warm", of: "single-p50", against: ["etcd", "single-etcd-p50"] },
  { title: "Write p50, paced", of: "paced", against: ["etcd", "paced-etcd"] },
  { title: "Write p99, 256 in flight", of: "write-p99", against: ["etcd", "write-etcd-p99"] },
  {
    title: "Write p99, open loop at 2,000/s",
    of: "steady-p99",
    against: ["etcd", "steady-etcd-p99"],
  },
  { title: "Idle CPU of three nodes", of: "idle", against: ["etcd", "idle-etcd"] },
  {
    title: "Peak memory of a node, 256 in flight",
    of: "write-memory",
    against: ["etcd", "write-etcd-memory"],
    by: max,
  },
  { title: "Empty directories to first write", of: "start", against: ["etcd", "start-etcd"] },
  {
    title: "Failover: busy leader killed",
    of: "failover-busy-killed",
    against: ["etcd", "failover-busy-killed-etcd"],
  },
  {
    title: "Failover: busy leader silent",
    of: "failover-busy-silent",
    against: ["etcd", "failover-busy-silent-etcd"],
  },
  {
    title: "Failover: idle leader killed",
    of: "failover-idle-killed",
    against: ["etcd", "failover-idle-killed-etcd"],
  },
  {
    title: "Failover: idle leader silent",
    of: "failover-idle-silent",
    against: ["etcd", "failover-idle-silent-etcd"],
  },
  {
    title: "Failover: idle leader silent, worst run",
    of: "failover-idle-silent",
    against: ["etcd", "failover-idle-silent-etcd"],
    by: max,
  },
  { title: "Starved machine: CPU taken by others", of: "starved-taken" },
  {
    title: "Starved machine: elections (sum)",
    of: "starved-elections",
    by: sum,
  },
  {
    title: "Starved machine: failed writes (sum)",
    of: "starved-failed",
    by: sum,
  },
];

const sqlRows: readonly Row[] = [
  besidePostgres("Pages of 30 reads, 1 caller on each node", "page-3"),
  besidePostgres("Page p50, quiet follower", "page-quiet"),
  besidePostgres("Web mix, 48 callers", "web-48"),
  besidePostgres("Web mix, 48 callers, stale reads", "web-stale"),
  besidePostgres("Web mix, 3 callers", "web-3"),
  besidePostgres("Reads, 1 caller at the leader", "read-leader"),
  besidePostgres("Reads, 1 caller at a follower", "read-follower"),
  besidePostgres("Inserts, 48 callers", "insert-48"),
  besidePostgres("Inserts, 1 caller at the leader", "insert-leader"),
  besidePostgres("Inserts, 1 caller at a follower", "insert-follower"),
  besidePostgres("Inserts, 1 caller beside readers", "insert-beside-readers"),
  besidePostgres("TPC-B as a batch, 12 callers", "tpcb-batch"),
  besidePostgres("TPC-B interactive, 12 callers", "tpcb-12"),
  besidePostgres("TPC-B interactive, 1 caller at a follower", "tpcb-follower"),
  besidePostgres("Insert p50, cold", "cold"),
  {
    title: "Insert p50, warm",
    of: "insert-leader-p50",
    against: ["PostgreSQL", "insert-leader-postgres-p50"],
  },
  besidePostgres("Insert p50, paced", "paced"),
  {
    title: "Web mix beside plain SQLite, 48 callers",
    of: "web-48",
    against: ["not replicated", "web-48-plain"],
  },
  {
    title: "Inserts beside plain SQLite, 1 caller",
    of: "insert-leader",
    against: ["not replicated", "insert-leader-plain"],
  },
  {
    title: "Pages without writes beside plain SQLite, one node",
    of: "alone",
    against: ["not replicated", "alone-plain"],
  },
  { title: "Longest write while a reading follower is paused, worst run", of: "paused", by: max },
];

const driverRows: readonly Row[] = [
  driverBesidePostgres("Driver: pages of 30 reads, 1 caller on each node", "page-3"),
  driverBesidePostgres("Driver: page p50, quiet follower", "page-quiet"),
  driverBesidePostgres("Driver: inserts, 1 caller beside readers", "insert-beside-readers"),
  {
    title: "Driver: pages without writes, one node",
    of: "alone-driver",
    against: ["not replicated", "alone-plain"],
  },
  {
    title: "Driver: import of 10,000 rows at the leader",
    of: "import-leader",
    against: ["not replicated", "import-plain"],
  },
  {
    title: "Driver: import of 10,000 rows at a follower",
    of: "import-follower",
    against: ["not replicated", "import-plain"],
  },
];

/** The tables of the report. The title of a row is unique among all tables. */
export const sections = [
  { heading: "Raft as a library", prefix: "library", rows: libraryRows },
  { heading: "Proposals with another adapter", prefix: "library", rows: adapterRows },
  { heading: "Keys", prefix: "service", rows: keyRows },
  { heading: "SQL, with reads at the level `lease`", prefix: "sqlite", rows: sqlRows },
  { heading: "The driver for better-sqlite3", prefix: "sqlite", rows: driverRows },
] as const;

/** Returns the figures of which both sides were measured. */
export function figuresOf(all: readonly Series[]): readonly Figure[] {
  return sections.flatMap(({ prefix, rows }) => {
    const find = (wanted: string) => all.find(({ name }) => name === `${prefix}-${wanted}`);
    return rows.flatMap((row) => figureOf(row, find) ?? []);
  });
}

function figureOf(
  { title, of, against, by = median }: Row,
  find: (name: string) => Series | undefined,
): Figure | undefined {
  const ours = find(of);
  if (ours === undefined) return undefined;
  const figure = { title, unit: ours.unit, value: rounded(by(ours.samples)) };
  if (against === undefined) return figure;

  const [label, theirName] = against;
  const theirs = find(theirName)?.samples;
  if (theirs === undefined) return undefined;
  const other = { label, value: rounded(by(theirs)) };
  if (other.value === 0) return { ...figure, other };
  const ratio =
    by === median ? medianRatio({ ours: ours.samples, theirs }) : figure.value / other.value;
  return { ...figure, other, ratio: rounded(ratio) };
}

function besideHashicorp(title: string, of: string): Row {
  return { title, of, against: ["hashicorp/raft", `${of}-hashicorp`] };
}

function besidePostgres(title: string, of: string): Row {
  return { title, of, against: ["PostgreSQL", `${of}-postgres`] };
}

function driverBesidePostgres(title: string, load: string): Row {
  return { ...besidePostgres(title, load), of: `${load}-driver` };
}
