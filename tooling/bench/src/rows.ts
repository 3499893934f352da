// Defines the rows of the benchmark report, and which measurements each row compares.
import { readmeRows } from "./readme-rows.ts";

export interface Row {
  readonly title: string;
  /** The name of the series that holds Quorate's results, without the section prefix. */
  readonly of: string;
  readonly against?: readonly [label: string, series: string];
  /**
   * How to aggregate the samples. By default, the value is the median sample and the ratio is the
   * median of the per-round ratios.
   */
  readonly by?: (samples: readonly number[]) => number;
}

const sum = (samples: readonly number[]): number =>
  samples.reduce((total, each) => total + each, 0);
const max = (samples: readonly number[]): number => Math.max(...samples);

const libraryRows: readonly Row[] = [
  besideHashicorp("Proposals, 1 in flight", "write-1"),
  besideHashicorp("Proposals, 16 in flight", "write-16"),
  besideHashicorp("Proposals, 256 in flight", "write-256"),
  besideHashicorp("4 KiB proposals, 256 in flight", "medium"),
  besideHashicorp("512 KiB proposals, 4 in flight", "large"),
  besideHashicorp("Bulk load, 16 MiB in flight", "bulk"),
  besideIdealLog("Proposals vs. an ideal log, 1 in flight", "write-1"),
  besideIdealLog("Proposals vs. an ideal log, 256 in flight", "write-256"),
  besideIdealLog("4 KiB proposals vs. an ideal log, 256 in flight", "medium"),
  besideIdealLog("Bulk load vs. an ideal log, 16 MiB in flight", "bulk"),
  { title: "Total elections during the bulk load", of: "bulk-elections", by: sum },
  { title: "Total failed calls during the bulk load", of: "bulk-failed", by: sum },
  besideHashicorp("Forwarded proposals, 1 in flight", "forward-1"),
  besideHashicorp("Forwarded proposals, 256 in flight", "forward-256"),
  besideHashicorp("Linearizable queries, 1 in flight", "read-1"),
  besideHashicorp("Linearizable queries, 256 in flight", "read-256"),
  besideHashicorp("Proposals after a cold start", "cold"),
  {
    title: "Startup time to first committed proposal",
    of: "cold-first-write",
    against: ["hashicorp/raft", "cold-hashicorp-first-write"],
  },
];

const adapterRows: readonly Row[] = [
  { title: "TLS", of: "tls", replaces: "plain TCP" },
  { title: "NATS", of: "nats", replaces: "plain TCP" },
  { title: "SQLite log storage", of: "sqlite", replaces: "file storage" },
  { title: "JSON codec", of: "json", replaces: "MessagePack" },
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
    title: "Writes vs. Redis, 4 connections",
    of: "write",
    against: ["Redis, no WAIT", "write-redis"],
  },
  {
    title: "Writes vs. Redis, 256 connections",
    of: "connections-256",
    against: ["Redis, no WAIT", "connections-256-redis"],
  },
  {
    title: "Server CPU per write, 4 connections",
    of: "write-servers-cpu",
    against: ["etcd", "write-etcd-servers-cpu"],
  },
  {
    title: "Server CPU per write, 256 connections",
    of: "connections-256-servers-cpu",
    against: ["etcd", "connections-256-etcd-servers-cpu"],
  },
  {
    title: "Server CPU per HTTP write",
    of: "http-servers-cpu",
    against: ["etcd", "connections-256-etcd-servers-cpu"],
  },
  {
    title: "Server CPU per write vs. Redis, 256 connections",
    of: "connections-256-servers-cpu",
    against: ["Redis, WAIT 1", "connections-256-redis-wait-servers-cpu"],
  },
  { title: "512 KiB writes, 8 in flight", of: "large", against: ["etcd", "large-etcd"] },
  { title: "Linearizable reads, 256 in flight", of: "read", against: ["etcd", "read-etcd"] },
  {
    title: "Reads over HTTP, 256 connections vs. etcd's 4",
    of: "read-http",
    against: ["etcd", "read-etcd"],
  },
  {
    title: "Reads over HTTP, 256 connections each",
    of: "read-http",
    against: ["etcd", "read-http-etcd"],
  },
  { title: "p50 write latency, cold start", of: "cold", against: ["etcd", "cold-etcd"] },
  { title: "p50 write latency, warmed up", of: "single-p50", against: ["etcd", "single-etcd-p50"] },
  { title: "p50 write latency, light load", of: "paced", against: ["etcd", "paced-etcd"] },
  {
    title: "p99 write latency, 256 in flight",
    of: "write-p99",
    against: ["etcd", "write-etcd-p99"],
  },
  {
    title: "p99 write latency, open loop at 2,000/s",
    of: "steady-p99",
    against: ["etcd", "steady-etcd-p99"],
  },
  { title: "Idle CPU usage, all three nodes", of: "idle", against: ["etcd", "idle-etcd"] },
  {
    title: "Peak memory per node, 256 in flight",
    of: "write-memory",
    against: ["etcd", "write-etcd-memory"],
    by: max,
  },
  { title: "Startup time to first write", of: "start", against: ["etcd", "start-etcd"] },
  {
    title: "Failover time, busy leader killed",
    of: "failover-busy-killed",
    against: ["etcd", "failover-busy-killed-etcd"],
  },
  {
    title: "Failover time, busy leader frozen",
    of: "failover-busy-silent",
    against: ["etcd", "failover-busy-silent-etcd"],
  },
  {
    title: "Failover time, idle leader frozen",
    of: "failover-idle-silent",
    against: ["etcd", "failover-idle-silent-etcd"],
  },
  {
    title: "Failover time, idle leader frozen (worst run)",
    of: "failover-idle-silent",
    against: ["etcd", "failover-idle-silent-etcd"],
    by: max,
  },
];

const sqlRows: readonly Row[] = [
  ...defaultAndLease(besidePostgres("Page loads (30 reads each), 1 client per node", "page-3")),
  ...defaultAndLease(besidePostgres("p50 page load time, quiet follower", "page-quiet")),
  ...defaultAndLease(besidePostgres("Web workload, 48 clients", "web-48")),
  besidePostgres("Web workload with stale reads, 48 clients", "web-stale"),
  ...defaultAndLease(besidePostgres("Web workload, 3 clients", "web-3")),
  ...defaultAndLease(besidePostgres("Reads, 1 client on the leader", "read-leader")),
  ...defaultAndLease(besidePostgres("Reads, 1 client on a follower", "read-follower")),
  besidePostgres("Inserts, 48 clients", "insert-48"),
  besidePostgres("Inserts, 1 client on the leader", "insert-leader"),
  besidePostgres("Inserts, 1 client on a follower", "insert-follower"),
  ...defaultAndLease(
    besidePostgres("Inserts, 1 client with concurrent readers", "insert-beside-readers"),
  ),
  besidePostgres("Batched TPC-B, 12 clients", "tpcb-batch"),
  besidePostgres("Interactive TPC-B, 12 clients", "tpcb-12"),
  besidePostgres("Interactive TPC-B, 1 client on a follower", "tpcb-follower"),
  besidePostgres("p50 insert latency, cold start", "cold"),
  {
    title: "p50 insert latency, warmed up",
    of: "insert-leader-p50",
    against: ["PostgreSQL", "insert-leader-postgres-p50"],
  },
  besidePostgres("p50 insert latency, light load", "paced"),
  ...defaultAndLease({
    title: "Web workload vs. plain SQLite, 48 clients",
    of: "web-48",
    against: ["plain SQLite", "web-48-plain"],
  }),
  {
    title: "Inserts vs. plain SQLite, 1 client",
    of: "insert-leader",
    against: ["plain SQLite", "insert-leader-plain"],
  },
  ...defaultAndLease({
    title: "Read-only page loads vs. plain SQLite, single node",
    of: "alone",
    against: ["plain SQLite", "alone-plain"],
  }),
  { title: "Slowest write with a frozen follower (worst run), lease", of: "paused-lease", by: max },
];

const driverRows: readonly Row[] = [
  ...defaultAndLease(
    driverBesidePostgres("Driver: page loads (30 reads each), 1 client per node", "page-3"),
  ),
  ...defaultAndLease(
    driverBesidePostgres("Driver: p50 page load time, quiet follower", "page-quiet"),
  ),
  ...defaultAndLease(
    driverBesidePostgres(
      "Driver: inserts, 1 client with concurrent readers",
      "insert-beside-readers",
    ),
  ),
  ...defaultAndLease({
    title: "Driver: read-only page loads, single node",
    of: "alone-driver",
    against: ["plain SQLite", "alone-plain"],
  }),
  {
    title: "Driver: 10,000-row import on the leader",
    of: "import-leader",
    against: ["plain SQLite", "import-plain"],
  },
  {
    title: "Driver: 10,000-row import on a follower",
    of: "import-follower",
    against: ["plain SQLite", "import-plain"],
  },
];

const sizeRows: readonly Row[] = [
  { title: "Follower catch-up, 20,000 entries behind", of: "catch-up-20000" },
  { title: "Follower catch-up, 160,000 entries behind", of: "catch-up-160000" },
  { title: "Change feed's copy of 100 keys among 2,000", of: "feed-prefix-2000" },
  { title: "Change feed's copy of 100 keys among 200,000", of: "feed-prefix-200000" },
  { title: "Change feed following 128-byte writes", of: "feed-writer-128" },
  { title: "Change feed following 4 KiB writes", of: "feed-writer-4096" },
  { title: "Deleting 200 values of 100 bytes by prefix", of: "delete-prefix-small" },
  { title: "Deleting 200 values of 100 KB by prefix", of: "delete-prefix-large" },
  { title: "Leader's CPU with 200 waiters for one lock", of: "lock-waiters-200" },
  { title: "Leader's CPU with 2,000 waiters for one lock", of: "lock-waiters-2000" },
];

/** The tables in the report. Row titles must be unique across all of the tables. */
export const sections = [
  { heading: "Raft library", prefix: "library-", rows: libraryRows },
  { heading: "Proposals with other adapters", prefix: "library-", rows: adapterRows },
  { heading: "Key-value storage", prefix: "service-", rows: keyRows },
  { heading: "SQL", prefix: "sqlite-", rows: sqlRows },
  { heading: "better-sqlite3 driver", prefix: "sqlite-", rows: driverRows },
  { heading: "Small and large inputs", prefix: "", rows: sizeRows },
] as const;

const headlineRows = [
  ...readmeRows.map(({ title }) => title),
  "Proposals, 1 in flight",
  "Bulk load, 16 MiB in flight",
  "Web workload, 48 clients",
  "Inserts, 1 client on the leader",
  "Interactive TPC-B, 12 clients",
];

/** The rows that the results page opens with. */
export const summaryRows = [
  ...headlineRows,
  "Peak memory per node, 256 in flight",
  "Failover time, busy leader killed",
];

/** The rows that are also published with simulated delays, which make a run much slower. */
const simulatedRows = [
  ...headlineRows,
  "Page loads (30 reads each), 1 client per node",
  "Reads, 1 client on the leader",
];

/** Returns true if a baseline is a competing system, rather than another Quorate configuration. */
export function isOtherSystem(label = ""): boolean {
  return /^(hashicorp|etcd|Redis|PostgreSQL)/.test(label);
}

/** Returns the names of the series behind every row, except for the rows titled `skipped`. */
export function reportedSeries(skipped: readonly string[] = []): readonly string[] {
  return seriesOf(({ title }) => !skipped.includes(title));
}

/** Works like `reportedSeries`, but only for the rows that are published with simulated delays. */
export function simulatedSeries(skipped: readonly string[] = []): readonly string[] {
  return seriesOf(({ title }) => simulatedRows.includes(title) && !skipped.includes(title));
}

/** Returns the names of the series that the chart shows: every comparison with another system. */
export function chartedSeries(): readonly string[] {
  return seriesOf(({ against }) => isOtherSystem(against?.[0]));
}

function seriesOf(isWanted: (row: Row) => boolean): readonly string[] {
  return sections.flatMap(({ prefix, rows }) =>
    rows
      .filter(isWanted)
      .flatMap(({ of, against }) => [prefix + of, prefix + (against?.[1] ?? of)]),
  );
}

function besideHashicorp(title: string, of: string): Row {
  return { title, of, against: ["hashicorp/raft", `${of}-hashicorp`] };
}

function besideIdealLog(title: string, of: string): Row {
  return { title, of, against: ["hashicorp/raft, one fsync", `${of}-hashicorp-ideal`] };
}

/** Compares both the default consistency and `lease` with the same baseline samples. */
function defaultAndLease(row: Row): readonly Row[] {
  return [row, { ...row, title: `${row.title}, lease`, of: `${row.of}-lease` }];
}

function besidePostgres(title: string, of: string): Row {
  return { title, of, against: ["PostgreSQL", `${of}-postgres`] };
}

function driverBesidePostgres(title: string, load: string): Row {
  return { ...besidePostgres(title, load), of: `${load}-driver` };
}
