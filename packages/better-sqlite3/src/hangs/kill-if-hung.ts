// Connects hang-watch.ts to the real process. This runs on the supervisor thread.

import { systemClock } from "@quorate/contracts";
import { isDebuggerAttached } from "./debugger.ts";
import { HangWatch, type HangWatchParts } from "./hang-watch.ts";
import { killProcess, log } from "./kill-process.ts";
import { readPulse, type WatchRequest } from "./pulse.ts";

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
    kill: killProcess,
  });
}
