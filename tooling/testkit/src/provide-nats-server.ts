// Setup for the tests and the demo that need a NATS broker. It points NATS_SERVER at an installed
// nats-server, or at a copy unpacked from Debian's package.
import type { TestContext } from "vitest";
import { provideProgram } from "./debian-package.ts";
import { programs } from "./programs.ts";

const missing =
  "no NATS broker is available. Install one (Debian: apt-get install nats-server; macOS: brew " +
  "install nats-server), or set NATS_SERVER to the path of its executable";

/**
 * Called by Vitest before any tests run, so that the test processes inherit NATS_SERVER. In CI,
 * rejects if no broker is available.
 */
export async function setup(): Promise<void> {
  if (hasNatsServer()) return;
  try {
    const { path } = await provideProgram(programs["nats-server"]);
    process.env["NATS_SERVER"] = path;
  } catch (cause) {
    if (process.env["CI"] === "true") throw new Error(missing, { cause });
    console.warn(`Couldn't unpack Debian's nats-server package: ${String(cause)}`);
  }
}

/**
 * A `beforeEach` hook that skips the test if there's no broker. The reason is shown in the run
 * summary.
 */
export function skipWithoutNatsServer({ task, skip }: TestContext): void {
  if (hasNatsServer()) return;
  Object.assign(task.meta, { skipReason: missing });
  skip(missing);
}

function hasNatsServer(): boolean {
  return (process.env["NATS_SERVER"] ?? "") !== "";
}
