// Finds out whether a debugger is attached to this process, since a breakpoint looks like a hang.

import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

const RESPONSE_LIMIT_MS = 1000;
const ESTABLISHED = "01";

/** Returns the inspector's port if it's open. This only works on the main thread. */
export function ownInspectorPort(): number | undefined {
  if (!process.features.inspector) return undefined;
  return portOf(process.getBuiltinModule("node:inspector").url());
}

/**
 * Call this from a worker thread. `lastKnownPort` is used if the main thread can't be asked for its
 * inspector's port, for example because it's inside `execSync`.
 */
export async function isDebuggerAttached(lastKnownPort: number | undefined): Promise<boolean> {
  const port = await askMainThreadForPort().catch(() => lastKnownPort);
  if (port === undefined) return false;
  // Node.js doesn't say whether the inspector has a client, so we have to ask the operating system.
  // Where we can't, assume that it does.
  const tables = ["tcp", "tcp6"].flatMap(readSocketTable);
  return tables.length === 0 || tables.some((table) => hasConnectionOn(port, table));
}

/** `table` is in the format of Linux's /proc/net/tcp. */
export function hasConnectionOn(port: number, table: string): boolean {
  return table.split("\n").some((line) => {
    const [, localAddress = "", , state] = line.trim().split(/\s+/);
    const [, localPort = ""] = localAddress.split(":");
    return state === ESTABLISHED && Number.parseInt(localPort, 16) === port;
  });
}

/**
 * Asks the main thread for its inspector port, because the inspector may have been opened (for
 * example by SIGUSR1) since that thread last ran a timer. An inspector session works even if the
 * thread is blocked, because it interrupts any running JavaScript.
 */
async function askMainThreadForPort(): Promise<number | undefined> {
  const { Session } = process.getBuiltinModule("node:inspector/promises");
  const session = new Session();
  session.connectToMainThread();
  try {
    const expression = 'process.getBuiltinModule("node:inspector").url()';
    const asking = session.post("Runtime.evaluate", { expression, silent: true });
    const response = await Promise.race([asking, delay(RESPONSE_LIMIT_MS)]);
    if (response === undefined) throw new Error("the main thread didn't respond");
    return portOf(response.result.value);
  } finally {
    session.disconnect();
  }
}

function portOf(url: string | undefined): number | undefined {
  return url === undefined ? undefined : Number(URL.parse(url)?.port);
}

function readSocketTable(name: string): string[] {
  try {
    return [readFileSync(`/proc/self/net/${name}`, "utf8")];
  } catch {
    return [];
  }
}
