// Runs a PostgreSQL primary with two standbys. To match Quorate's durability, each commit waits
// until the primary and one standby have flushed it to disk. There's no automatic failover in this
// setup.
import { spawn } from "node:child_process";
import { chownSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import { cacheFolder, execute } from "@quorate/testkit/debian-package";
import { findFreePorts } from "@quorate/testkit/ports";
import type { Program } from "@quorate/testkit/programs";
import { foreignProgram } from "../foreign-programs.ts";

const NOBODY = 65_534;
const standbys = ["standby1", "standby2"];
const settings = [
  "--listen_addresses=127.0.0.1",
  "--unix_socket_directories=",
  `--synchronous_standby_names=ANY 1 (${standbys.join(", ")})`,
  // Make sure that all the data fits in the cache and that no checkpoint happens during a run.
  "--shared_buffers=256MB",
  "--checkpoint_timeout=1h",
  "--max_wal_size=8GB",
  // Retry quickly, or a standby that starts before the primary would wait five seconds to
  // reconnect.
  "--wal_retrieve_retry_interval=100ms",
];

/**
 * Starts the servers without waiting for them to be ready. The returned `url` points to the
 * primary.
 */
export async function startPostgres(
  resources: AsyncDisposableStack,
): Promise<{ readonly url: string; readonly pids: readonly number[] }> {
  const { path: cwd } = resources.use(temporaryFolder("postgres"));
  const found = await foreignProgram("postgres");
  // PostgreSQL refuses to run as root.
  const isRoot = process.getuid?.() === 0;
  const { path, env } = isRoot ? await handToNobody(found, cwd) : found;
  const place = { cwd, env, ...(isRoot ? { uid: NOBODY, gid: NOBODY } : {}) };

  const initdb = join(dirname(realpathSync(path)), "initdb");
  const initFlags = ["--username=bench", "--auth=trust", "--locale=C", "--no-sync"];
  await execute(initdb, [...initFlags, "primary"], place);
  for (const name of standbys) {
    await execute("cp", ["-Rp", "primary", name], place);
    writeFileSync(join(cwd, name, "standby.signal"), "");
  }
  // Flush these files now. Otherwise the kernel would write them back during a sample and slow down
  // that sample's fsyncs.
  await execute("sync", ["-f", cwd]);

  const ports = await findFreePorts(3);
  const url = `postgres://bench@127.0.0.1:${ports[0]}/postgres`;
  const pids = ["primary", ...standbys].flatMap((name, at) => {
    const own = [`--port=${ports[at]}`, `--cluster_name=${name}`, `--primary_conninfo=${url}`];
    const args = ["-D", name, ...own, ...settings];
    const server = spawn(path, args, { ...place, stdio: ["ignore", "ignore", "pipe"] });
    const log = text(server.stderr);
    // Use SIGQUIT, because SIGKILL would leak the server's shared memory.
    const stop = cleanUp(() => server.kill("SIGQUIT"));
    resources.defer(async () => {
      const hasFailed = server.exitCode !== null;
      stop[Symbol.dispose]();
      const output = await log;
      if (hasFailed) throw new Error(`PostgreSQL server "${name}" exited unexpectedly:\n${output}`);
    });
    return server.pid ?? [];
  });
  return { url, pids };
}

/**
 * Makes the `nobody` user the owner of the directory. If PostgreSQL was unpacked into the cache,
 * it's copied into the directory too, because the cache may be under root's home directory, which
 * other users can't access.
 */
async function handToNobody(program: Program, folder: string): Promise<Program> {
  chownSync(folder, NOBODY, NOBODY);
  const cache = cacheFolder("postgres");
  if (!program.path.startsWith(cache)) return program;
  const copy = join(folder, "program");
  await execute("cp", ["-Rp", cache, copy]);
  const libraries = program.env["LD_LIBRARY_PATH"]?.replaceAll(cache, copy);
  const env = { ...program.env, LD_LIBRARY_PATH: libraries };
  return { ...program, path: program.path.replace(cache, copy), env };
}
