// Connects hang-watch.ts to the real process. This runs on the supervisor thread.

import { write } from "node:fs";
import { systemClock } from "@quorate/contracts";
import { isDebuggerAttached } from "./debugger.ts";
import { HangWatch, type HangWatchParts } from "./hang-watch.ts";
import { readPulse, type WatchRequest } from "./pulse.ts";

const STDERR = 2;
const LOG_LIMIT_MS = 1000;

export function killIfHung(
  { memory, limitMs }: WatchRequest,
  context: Pick<HangWatchParts, "isMainThread" | "hostsOtherApplication">,
): HangWatch {
  return new HangWatch({
    ...context,
    clock: systemClock,
    limitMs,
    readPulse: () => readPulse(memory),
    isDebuggerAttached: () => isDebuggerAttached(readPulse(memory).inspectorPort),
    warn: (line) => void log(line),
    // It has to be SIGKILL, because a blocked thread can't run signal handlers, and no other thread
    // can call `process.exit` for it.
    kill: (line) => void log(line).then(() => process.kill(process.pid, "SIGKILL")),
  });
}

/** Doesn't use `print`, which would block too if a full log pipe is what the application hit. */
function log(line: string): Promise<void> {
  return new Promise((resolve) => {
    write(STDERR, `${line}\n`, () => resolve());
    setTimeout(resolve, LOG_LIMIT_MS);
  });
}
