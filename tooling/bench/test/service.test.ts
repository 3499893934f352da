// The benchmarks of the service work with real processes. Their values depend on the machine and are not checked.
import { serverCommand } from "@quorate/demo/server-command";
import { expect, test } from "vitest";
import { serviceBenchmarks } from "../src/benchmarks/service.ts";
import { figuresOf } from "../src/figures.ts";
import { measure } from "../src/measure.ts";

const names =
  process.env["CI"] === "true"
    ? /^service-(start|batch|http|read|killed|paused)$/
    : /^service-batch$/;
const chosen = serviceBenchmarks(serverCommand).filter(({ name }) => names.test(name));

test.each(chosen)(
  "$name yields a figure of the report",
  { timeout: 300_000 },
  async (benchmark) => {
    const [figure] = figuresOf(await measure([benchmark], { runs: 1, sampleMs: 2 }));
    expect(figure?.value).toBeGreaterThanOrEqual(0);
  },
);
