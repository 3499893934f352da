// Measures worst-case write latency during a rolling deploy of three instances that use DNS
// discovery and a shared secret. Each replacement starts with a new address and an empty data
// directory. Every instance writes 100 times per second once it's ready.
import { Fleet, inOneHour, writesOf } from "@quorate/system-tests/fleet";
import type { Benchmark } from "../measure.ts";

export const deployBenchmark: Benchmark = {
  group: "deploy",
  name: "rolling-deploy",
  unit: "ms",
  async open(resources) {
    const fleet = resources.use(await Fleet.create());
    await fleet.add(3, { bootstrapUntil: inOneHour() });
    return async (_sampleMs, isWarmUp) => {
      if (isWarmUp) return 0;
      const earlier = new Map(fleet.processes.map((each) => [each, writesOf(each).length]));
      await fleet.replaceInTurn();
      await Promise.all(fleet.running.map((each) => each.reported(/^wrote/, each.events.length)));
      const writes = fleet.processes.flatMap((each) => writesOf(each).slice(earlier.get(each)));
      return Math.max(...writes.map(({ tookMs }) => tookMs));
    };
  },
};
