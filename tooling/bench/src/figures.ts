// The figures of the service's report: which measurements each one compares, and the project's goals for it.
import { median, type Series } from "./measure.ts";

interface Row {
  readonly title: string;
  /** Names of series, without `service-`. */
  readonly of: string;
  readonly against?: readonly [label: string, series: string];
  /** The least that is acceptable, then the aim. With `×`, they apply to the ratio. */
  readonly goal?: readonly ["≥" | "≤", number, number, "×"?];
  /** Combines the samples. Default: the median. */
  readonly by?: (samples: readonly number[]) => number;
}

export interface Figure {
  readonly title: string;
  readonly unit: string;
  readonly value: number;
  readonly other: { readonly label: string; readonly value: number } | undefined;
  readonly goal: string;
  readonly verdict: "" | "missed" | "reached" | "aim reached";
}

const sum = (samples: readonly number[]): number =>
  samples.reduce((total, each) => total + each, 0);
const mean = (samples: readonly number[]): number => sum(samples) / samples.length;
const max = (samples: readonly number[]): number => Math.max(...samples);

// biome-ignore format: one line for each row
const rows: readonly Row[] = [
  { title: "Durable writes, 256 in flight", of: "write", against: ["etcd", "write-etcd"], goal: ["≥", 4, 6, "×"] },
  { title: "The same, against SET + WAIT 1", of: "write", against: ["Redis", "write-redis"], goal: ["≥", 1.2, 2, "×"] },
  { title: "Batches of 100, 32 in flight", of: "batch", against: ["single calls", "write"], goal: ["≥", 5, 10, "×"] },
  { title: "HTTP, 256 connections", of: "http", against: ["etcd", "write-etcd"], goal: ["≥", 2.2, 3, "×"] },
  // The median would leave out the samples that include a snapshot.
  { title: "1,000,000 keys (mean)", of: "million", against: ["1,000 keys", "write"], goal: ["≥", 0.85, 0.95, "×"], by: mean },
  { title: "Values of 512 KiB, 8 in flight", of: "large", against: ["etcd", "large-etcd"], goal: ["≥", 1, 1.5, "×"] },
  { title: "Linearizable reads, 256 in flight", of: "read", against: ["etcd", "read-etcd"], goal: ["≥", 9, 12, "×"] },
  { title: "Five nodes", of: "nodes-5", against: ["three nodes", "write"] },
  { title: "Seven nodes", of: "nodes-7", against: ["three nodes", "write"] },
  { title: "Write p50, 1 in flight", of: "single-p50", against: ["2 round trips + fdatasync", "single-floor-p50"], goal: ["≤", 2, 1.5, "×"] },
  { title: "Write p99, 256 in flight", of: "write-p99", against: ["etcd", "write-etcd-p99"], goal: ["≤", 0.3, 0.2, "×"] },
  { title: "Write p99, open loop at 2,000/s", of: "steady-p99", against: ["etcd", "steady-etcd-p99"] },
  { title: "Idle CPU of three nodes", of: "idle", against: ["etcd", "idle-etcd"], goal: ["≤", 2, 0.5] },
  { title: "Peak memory of a node, 256 in flight", of: "write-memory", against: ["etcd", "write-etcd-memory"], goal: ["≤", 140, 110], by: max },
  { title: "Empty directories to first write", of: "start", against: ["etcd", "start-etcd"], goal: ["≤", 600, 400] },
  { title: "Leader paused, until the next write", of: "paused", goal: ["≤", 350, 250] },
  { title: "Leader killed, until the next write", of: "killed", goal: ["≤", 249, 200] },
  { title: "The same, worst run", of: "killed", goal: ["≤", 309, 300], by: max },
  { title: "Starved machine: CPU taken by others", of: "starved-taken" },
  { title: "Starved machine: elections (sum)", of: "starved-elections", against: ["etcd", "etcd-starved-elections"], goal: ["≤", 1, 0], by: sum },
  { title: "Starved machine: failed writes (sum)", of: "starved-failed", against: ["etcd", "etcd-starved-failed"], goal: ["≤", 0, 0], by: sum },
];

/** Returns the figures that were measured. */
export function figuresOf(all: readonly Series[]): readonly Figure[] {
  const named = new Map(all.map((series) => [series.name.replace(/^service-/, ""), series]));
  return rows.flatMap(({ title, of, against, goal, by = median }) => {
    const [ours, theirs] = [named.get(of), against && named.get(against[1])];
    if (ours === undefined) return [];
    const value = by(ours.samples);
    const other = against && theirs && { label: against[0], value: by(theirs.samples) };
    return {
      title,
      unit: ours.unit,
      value,
      other,
      ...judge(goal, { value, ratio: other && value / other.value }),
    };
  });
}

function judge(
  goal: Row["goal"],
  { value, ratio }: { value: number; ratio: number | undefined },
): Pick<Figure, "goal" | "verdict"> {
  if (goal === undefined) return { goal: "", verdict: "" };
  const [relation, least, aim, times = ""] = goal;
  const text = `${relation} ${least}${times}, aim ${aim}${times}`;
  const measured = times === "" ? value : ratio;
  if (measured === undefined) return { goal: text, verdict: "" };
  const meets = (bound: number): boolean =>
    relation === "≥" ? measured >= bound : measured <= bound;
  if (meets(aim)) return { goal: text, verdict: "aim reached" };
  return { goal: text, verdict: meets(least) ? "reached" : "missed" };
}
