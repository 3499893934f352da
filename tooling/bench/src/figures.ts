// The figures in the report on the service, and the measurements that each figure compares.
import { median, type Series } from "./measure.ts";

interface Row {
  readonly title: string;
  /** The name of Quorate's series, without the prefix `service-`. */
  readonly of: string;
  readonly against?: readonly [label: string, series: string];
  /** Combines the samples. Default: the median. */
  readonly by?: (samples: readonly number[]) => number;
}

export interface Figure {
  readonly title: string;
  readonly unit: string;
  readonly value: number;
  readonly other: { readonly label: string; readonly value: number } | undefined;
}

const sum = (samples: readonly number[]): number =>
  samples.reduce((total, each) => total + each, 0);
const mean = (samples: readonly number[]): number => sum(samples) / samples.length;
const max = (samples: readonly number[]): number => Math.max(...samples);

const rows: readonly Row[] = [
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
  // The median would leave out the samples that include a snapshot.
  { title: "1,000,000 keys (mean)", of: "million", against: ["1,000 keys", "write"], by: mean },
  { title: "Values of 512 KiB, 8 in flight", of: "large", against: ["etcd", "large-etcd"] },
  { title: "Linearizable reads, 256 in flight", of: "read", against: ["etcd", "read-etcd"] },
  { title: "Five nodes", of: "nodes-5", against: ["three nodes", "write"] },
  { title: "Seven nodes", of: "nodes-7", against: ["three nodes", "write"] },
  { title: "Write p50, 1 in flight", of: "single-p50", against: ["etcd", "single-etcd-p50"] },
  {
    title: "Write p50 beside its lower bound",
    of: "single-p50",
    against: ["2 round trips + fdatasync", "single-floor-p50"],
  },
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
    against: ["etcd", "etcd-starved-elections"],
    by: sum,
  },
  {
    title: "Starved machine: failed writes (sum)",
    of: "starved-failed",
    against: ["etcd", "etcd-starved-failed"],
    by: sum,
  },
];

/** Returns the figures that were measured. */
export function figuresOf(all: readonly Series[]): readonly Figure[] {
  const named = new Map(all.map((series) => [series.name.replace(/^service-/, ""), series]));
  return rows.flatMap(({ title, of, against, by = median }) => {
    const ours = named.get(of);
    if (ours === undefined) return [];
    const theirs = against && named.get(against[1]);
    const value = by(ours.samples);
    const other = against && theirs && { label: against[0], value: by(theirs.samples) };
    return { title, unit: ours.unit, value, other };
  });
}
