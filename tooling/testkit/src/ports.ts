// Finds and probes loopback ports for tests.
import { once } from "node:events";
import { connect } from "node:net";

// This is a link to the demo's file. The demo is published, so it can't depend on this package, and
// its tests already do, so the opposite dependency would be a cycle.
export { findFreePorts } from "./demo-ports.ts";

/** Returns true if a process listens on the port, even if that process is paused. */
export async function isListening(port: number): Promise<boolean> {
  const socket = connect({ host: "127.0.0.1", port });
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
