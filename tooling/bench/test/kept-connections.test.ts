// A sample on kept connections only counts its own part of h2load's log.
import { expect, test } from "vitest";
import { loadSince } from "../src/kept-connections.ts";
import { joinLoads, loadOf } from "../src/load.ts";
import { parseLog } from "../src/native-load.ts";

const request = { url: "", flags: [] };

test("a request that was in flight during the pause isn't counted", () => {
  const log = "1000000\t200\t4001000\n5000000\t200\t2000\n5002000\t503\t8000\n";

  expect(loadSince(5000, parseLog(log, request))).toMatchObject({
    completed: 2,
    failed: 1,
    perSecond: 200,
    allLatenciesMs: [2, 8],
  });
});

test("a line that h2load has only partly written isn't parsed", () => {
  expect(parseLog("5000000\t200\t2000\n5002000\t2", request)).toEqual([
    { sentAtMs: 5000, latencyMs: 2, hasFailed: false },
  ]);
});

test("the generator's CPU time is summed when a sample consists of several runs", () => {
  const load = { ...loadOf([1], 1), generatorCpuMs: 3 };
  expect(joinLoads([load, load]).generatorCpuMs).toBe(6);
});
