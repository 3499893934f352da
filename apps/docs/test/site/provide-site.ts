// Serves the built site on a free port for the browser tests, which read its URL from the
// SITE_ADDRESS environment variable.
import { join } from "node:path";
import { preview } from "astro";

const root = join(import.meta.dirname, "../..");

/** Vitest calls this before the first test, and the returned function after the last. */
export async function setup(): Promise<() => Promise<void>> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const server = await preview({ root, logLevel: "error", server: { host: "127.0.0.1", port: 0 } });
  process.env["SITE_ADDRESS"] = `http://127.0.0.1:${server.port}`;
  return () => server.stop();
}
