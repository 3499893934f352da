// The setup for the tests and the demo that start a NATS broker. It sets NATS_SERVER to an
// installed nats-server, or to a copy that it unpacks from Debian's package.
import { provideProgram } from "./debian-package.ts";
import { programs } from "./programs.ts";

/** Vitest calls this before the first test. Child processes inherit the variable. */
export async function setup(): Promise<void> {
  if ((process.env["NATS_SERVER"] ?? "") !== "") return;
  try {
    process.env["NATS_SERVER"] = (await provideProgram(programs["nats-server"])).path;
  } catch (error) {
    // Tests that need the broker fail with instructions; all others run.
    console.warn(
      `nats-server was not found, and Debian's package could not be unpacked: ${String(error)}`,
    );
  }
}
