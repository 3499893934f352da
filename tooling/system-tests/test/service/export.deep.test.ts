// Imports and exports a million keys, and checks that the CLI's memory doesn't grow with them.

import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { startService } from "@quorate/counter";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { bin } from "../../src/service/bin.ts";

/** Prints the peak RSS. `resourceUsage` would include that of the process it was forked from. */
const reportPeak = `data:text/javascript,${encodeURIComponent(`
  import { readFileSync } from "node:fs";
  process.on("exit", () => console.error(readFileSync("/proc/self/status", "utf8")));
`)}`;

function* linesOf(keys: number): Iterable<string> {
  const keyOf = (number: number) => `tenant/${String(number).padStart(7, "0")}`;
  for (let number = 0; number < keys / 2; number += 1) {
    yield `${JSON.stringify({ name: keyOf(number), value: number })}\n`;
  }
  for (let number = 0; number < keys / 2; number += 1) {
    const value = { seats: number, note: "x".repeat(100) };
    yield `${JSON.stringify({ key: keyOf(number), value })}\n`;
  }
}

async function hashOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  await pipeline(createReadStream(file), hash);
  return hash.digest("hex");
}

async function roundTrip(keys: number) {
  const cwd = temporaryDirectory();
  await using service = await startService({ data: join(cwd, "data"), http: 0, onEvent() {} });
  await pipeline(linesOf(keys), createWriteStream(join(cwd, "in.jsonl")));
  const cli = [process.execPath, "--import", reportPeak, bin];
  const env = { QUORATE_ENDPOINTS: service.url };

  async function peakMiBOf(script: string): Promise<number> {
    const startMs = performance.now();
    const output = await run(["bash", "-o", "pipefail", "-c", script, "bash", ...cli], {
      cwd,
      env,
    });
    const rate = Math.round((1000 * keys) / (performance.now() - startMs));
    const peakMiB = Math.round(Number(/VmHWM:\s*(\d+)/.exec(output)?.[1]) / 1024);
    console.log(`${script}: ${keys} keys, ${rate} a second, peak RSS ${peakMiB} MiB`);
    return peakMiB;
  }

  const importMiB = await peakMiBOf('"$@" import in.jsonl');
  const exportMiB = await peakMiBOf('"$@" export | cat > out.jsonl');
  expect(await hashOf(join(cwd, "out.jsonl"))).toBe(await hashOf(join(cwd, "in.jsonl")));
  return { importMiB, exportMiB };
}

test("a million keys need about as much memory as 100,000", { timeout: 600_000 }, async () => {
  const few = await roundTrip(100_000);
  const many = await roundTrip(1_000_000);

  // The extra keys take up 90 MB in the file.
  expect(many.importMiB).toBeLessThan(few.importMiB + 60);
  expect(many.exportMiB).toBeLessThan(few.exportMiB + 60);
});
