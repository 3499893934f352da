// Every benchmark, in the order of the report.
import { coreBenchmarks, simulatorBenchmark, stateBenchmarks } from "./benchmarks/computing.ts";
import { incrementBenchmarks } from "./benchmarks/increments.ts";
import { lockBenchmarks } from "./benchmarks/locks.ts";
import { machineBenchmarks } from "./benchmarks/machines.ts";
import { codecBenchmarks, transportBenchmarks } from "./benchmarks/messages.ts";
import { serviceBenchmarks } from "./benchmarks/service.ts";
import { storageBenchmarks } from "./benchmarks/storage.ts";
import type { Benchmark } from "./measure.ts";

export const allBenchmarks: readonly Benchmark[] = [
  ...coreBenchmarks,
  ...stateBenchmarks,
  ...codecBenchmarks,
  ...transportBenchmarks,
  ...storageBenchmarks,
  ...incrementBenchmarks,
  simulatorBenchmark,
  ...machineBenchmarks,
  ...serviceBenchmarks(),
  ...lockBenchmarks,
];
