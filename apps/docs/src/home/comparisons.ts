// Loads the benchmark results published by `bench --readme`. The home page takes its wins and losses
// from this data instead of hard-coding them.
import * as v from "valibot";
import { readText } from "../site/repository.ts";

const publishedFile = "tooling/bench/published.json";

/** The benchmarks to show on the home page. Maps each title to its Chinese translation. */
const shownTitles = {
  "Proposals, 256 in flight": "提案，256 并发",
  "Linearizable queries, 1 in flight": "线性一致查询，1 并发",
  "Durable writes, 256 in flight on 4 connections": "持久化写入，4 个连接、256 并发",
  "Linearizable reads, 256 in flight": "线性一致读，256 并发",
  "Failover time, busy leader frozen": "故障转移：繁忙的领导者失联",
  "Server CPU per write, 4 connections": "每次写入的服务端 CPU，4 个连接",
  "p50 write latency, cold start": "写入延迟 p50，未预热",
  "Peak memory per node, 256 in flight": "节点内存峰值，256 并发",
  "Writes vs. Redis, 4 connections": "写入对比 Redis，4 个连接",
  "Bulk load, 16 MiB in flight": "批量导入，16 MiB 在途",
  "Web workload, 48 clients": "Web 混合负载，48 个调用方",
  "Interactive TPC-B, 12 clients": "TPC-B 交互式事务，12 个调用方",
};

const figureSchema = v.object({
  title: v.string(),
  unit: v.string(),
  isRate: v.boolean(),
  value: v.number(),
  other: v.optional(v.object({ label: v.string(), value: v.number(), isOtherSystem: v.boolean() })),
  outcome: v.optional(v.picklist(["win", "loss", "tie"])),
});
const runsSchema = v.array(
  v.object({ hasDelays: v.optional(v.boolean(), false), figures: v.array(figureSchema) }),
);

export interface Comparison {
  readonly title: string;
  readonly unit: string;
  /** Quorate's bar comes first. */
  readonly bars: readonly { readonly label: string; readonly value: number }[];
  /** True if higher values are better. */
  readonly isRate: boolean;
  readonly isAhead: boolean;
  readonly isTie: boolean;
}

/** Returns every published comparison with another system, except those with simulated delays. */
export function allComparisons(): Comparison[] {
  const runs = v.parse(runsSchema, JSON.parse(readText(publishedFile)));
  const measured = runs.filter(({ hasDelays }) => !hasDelays).flatMap(({ figures }) => figures);
  return measured.flatMap((figure) => compare(figure) ?? []);
}

export function shownComparisons(): (Comparison & { readonly chineseTitle: string })[] {
  const all = allComparisons();
  return Object.entries(shownTitles).map(([title, chineseTitle]) => {
    const found = all.find((each) => each.title === title);
    if (found === undefined) {
      throw new Error(
        `the home page shows the benchmark "${title}", but it's missing from "${publishedFile}"`,
      );
    }
    return { ...found, chineseTitle };
  });
}

/**
 * Converts a benchmark result to a comparison, or returns undefined if it only measures Quorate.
 */
export function compare(figure: v.InferOutput<typeof figureSchema>): Comparison | undefined {
  const { title, unit, isRate, value, other, outcome } = figure;
  if (!other?.isOtherSystem) return undefined;
  const isAhead = outcome === "win";
  const isTie = outcome === "tie";
  return { title, unit, bars: [{ label: "Quorate", value }, other], isRate, isAhead, isTie };
}
