// Set-up of tests and of the demo that start a NATS broker: sets NATS_SERVER to an installed nats-server, or to one that is
// unpacked from Debian's package.
import { provideProgram } from "./debian-package.ts";
import { programs } from "./programs.ts";

/** Called by vitest before the first test; child processes inherit the variable. */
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
