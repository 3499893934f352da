// A program that runs the steps of crash-steps.ts on a log. It prints a line before and after each
// call, so that a trace of its system calls shows which calls were acknowledged at any moment.

import { writeSync } from "node:fs";
import { LogEngine } from "../src/log/log-engine.ts";
import type { LogOperation } from "../src/log/log-protocol.ts";
import { packEntries } from "../src/log/log-protocol.ts";
import { crashSteps } from "./crash-steps.ts";

const directory = process.argv[2] ?? "";
const say = (line: string): void => void writeSync(1, `${line}\n`);
let engine = new LogEngine({ directory });
engine.load();
say("done 0");
for (const [position, step] of crashSteps.entries()) {
  say(`call ${position + 1}`);
  if (step === "reopen") {
    engine.close();
    engine = new LogEngine({ directory });
    engine.load();
  } else if (step === "seal") engine.run([{ type: "seal" }]);
  else engine.run([operationOf(step)]);
  say(`done ${position + 1}`);
}
engine.close();

function operationOf(step: Exclude<(typeof crashSteps)[number], string>): LogOperation {
  if ("base" in step) return { type: "compact", base: step.base, keepsEntries: step.keepsEntries };
  const { hardState, truncateFrom, entries } = step.write;
  return { type: "write", hardState, truncateFrom, entries: packEntries(entries) };
}
