// The benchmarks with real processes work. Their values depend on the machine and are not checked.
import { serverCommand } from "@quorate/demo/server-command";
import { expect, test } from "vitest";
import { embeddedBenchmarks, portBenchmarks } from "../src/benchmarks/calls.ts";
import { cappedBenchmarks } from "../src/benchmarks/capped.ts";
import { largeStateBenchmark } from "../src/benchmarks/large-state.ts";
import { serviceBenchmarks } from "../src/benchmarks/service.ts";
import { withoutMissingPrograms } from "../src/foreign-programs.ts";
import { measure } from "../src/measure.ts";

const briefly = { runs: 1, sampleMs: 2 };
const patiently = { timeout: 300_000 };
const names =
  /^service-(start|cold|paced.*|batch|http|read|large|failover-(busy-killed|idle-silent))$/;
const chosen = serviceBenchmarks(serverCommand).filter(
  ({ name }) => names.test(name) || name.startsWith("service-read-http"),
);

test.for(chosen)("$name is measured", patiently, async (benchmark, { skip }) => {
  const available = await withoutMissingPrograms([benchmark], (reason) => skip(reason));
  const [series] = await measure(available, briefly);
  expect(series?.samples[0]).toBeGreaterThan(0);
});

test("grants and refusals on a capped counter are measured", patiently, async () => {
  const available = await withoutMissingPrograms(cappedBenchmarks(serverCommand), console.log);
  const series = await measure(available, { runs: 1, sampleMs: 200 });
  const measured = series.filter(({ samples: [rate = 0] }) => rate > 0).map(({ name }) => name);
  expect(measured).toEqual(expect.arrayContaining(available.map(({ name }) => name)));
});

test("every call of an application is measured", patiently, async () => {
  const benchmarks = [
    ...embeddedBenchmarks(),
    ...embeddedBenchmarks({ usesWorker: true }).slice(0, 2),
    ...portBenchmarks(serverCommand),
  ];
  const measured = (await measure(benchmarks, briefly)).map(({ name }) => name);
  expect(measured).toEqual(expect.arrayContaining(benchmarks.map(({ name }) => name)));
});

test("a state is filled, saved and loaded at a restart", patiently, async () => {
  const series = await measure([largeStateBenchmark(1000)], briefly);
  expect(series.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["large-state", "large-state-restart", "large-state-resident"]),
  );
});
