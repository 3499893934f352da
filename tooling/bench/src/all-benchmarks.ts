// Every benchmark, in the order of the report.
import type { Benchmark } from "./benchmark.ts";
import { codecBenchmarks } from "./benchmarks/codec.ts";
import { coreBenchmarks } from "./benchmarks/core.ts";
import { incrementBenchmarks } from "./benchmarks/increments.ts";
import { machineBenchmarks } from "./benchmarks/machines.ts";
import { lockBenchmarks } from "./benchmarks/locks.ts";
import { serviceBenchmarks } from "./benchmarks/service.ts";
import { simulatorBenchmarks } from "./benchmarks/simulator.ts";
import { stateBenchmarks } from "./benchmarks/state.ts";
import { storageBenchmarks } from "./benchmarks/storage.ts";
import { transportBenchmarks } from "./benchmarks/transport.ts";
import { storageRecoveryBenchmarks } from "./benchmarks/storage-recovery.ts";

export const allBenchmarks: readonly Benchmark[] = [
  ...coreBenchmarks,
  ...stateBenchmarks,
  ...codecBenchmarks,
  ...transportBenchmarks,
  ...storageBenchmarks,
  ...storageRecoveryBenchmarks,
  ...incrementBenchmarks,
  ...simulatorBenchmarks,
  ...machineBenchmarks,
  ...serviceBenchmarks(),
  ...lockBenchmarks,
];
