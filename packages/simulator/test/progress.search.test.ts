// Long searches rely on the simulator reporting each seed, or they would hit the time limit.
import { readFileSync } from "node:fs";
import { logVariable } from "@quorate/repo/progress";
import { expect, test } from "vitest";
import { runProgram } from "./support/run-program.ts";

test("seeds that run in a child process's worker thread count as progress", async () => {
  await runProgram("src/cli.ts", "--first", "4711", "--seeds", "1", "--duration-ms", "0");

  const log = readFileSync(process.env[logVariable] ?? "", "utf8");
  expect(log).toContain('"seed":4711');
});
