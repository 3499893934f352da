// The global setup for tests of the built site. It builds the site, unless QUORATE_BUILT
// is "true", and serves it on a free port. SITE_ADDRESS tells the tests where.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { preview } from "astro";

const root = join(import.meta.dirname, "../..");

/** Vitest calls this before the first test, and the returned function after the last. */
export async function setup(): Promise<() => Promise<void>> {
  process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
  const isBuilt = process.env["QUORATE_BUILT"] === "true";
  if (!isBuilt) await build();
  const server = await preview({ root, logLevel: "error", server: { host: "127.0.0.1", port: 0 } });
  process.env["SITE_ADDRESS"] = `http://127.0.0.1:${server.port}`;
  return () => server.stop();
}

async function build(): Promise<void> {
  // Under Vitest's variables, Vite would make a development build, which readers never get.
  const env = { PATH: process.env["PATH"], ASTRO_TELEMETRY_DISABLED: "1" };
  const astro = join(root, "node_modules/.bin/astro");
  await promisify(execFile)(astro, ["build"], { cwd: root, env, maxBuffer: 2 ** 26 });
}
