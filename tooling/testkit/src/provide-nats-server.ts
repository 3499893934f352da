// The setup for the tests and the demo that start a NATS broker. It sets NATS_SERVER to an
// installed nats-server, or to a copy that it unpacks from Debian's package.
import type { TestContext } from "vitest";
import { provideProgram } from "./debian-package.ts";
import { programs } from "./programs.ts";

const missing =
  "there is no NATS broker. Install it (Debian: apt-get install nats-server; " +
  "macOS: brew install nats-server), or set NATS_SERVER to the path of its program";

/**
 * Vitest calls this before the first test. Child processes inherit the variable. In CI, it rejects
 * if there is no broker.
 */
export async function setup(): Promise<void> {
  if (hasNatsServer()) return;
  try {
    const { path } = await provideProgram(programs["nats-server"]);
    process.env["NATS_SERVER"] = path;
  } catch (cause) {
    if (process.env["CI"] === "true") throw new Error(missing, { cause });
    console.warn(`Debian's package nats-server could not be unpacked: ${String(cause)}`);
  }
}

/** A hook for `beforeEach`. The summary of the run prints the reason. */
export function skipWithoutNatsServer({ task, skip }: TestContext): void {
  if (hasNatsServer()) return;
  Object.assign(task.meta, { skipReason: missing });
  skip(missing);
}

function hasNatsServer(): boolean {
  return (process.env["NATS_SERVER"] ?? "") !== "";
}
