// A PostgreSQL primary with two standbys. A commit waits until the primary and one standby have
// synced it, as a write of Quorate does. Nothing here replaces a failed primary.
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
  // All data fits into the cache, and no checkpoint falls into a run.
  "--shared_buffers=256MB",
  "--checkpoint_timeout=1h",
  "--max_wal_size=8GB",
  // A standby that starts before the primary would otherwise wait for five seconds.
  "--wal_retrieve_retry_interval=100ms",
];

/** Starts the servers without waiting for them. `url` is the address of the primary. */
export async function startPostgres(
  resources: AsyncDisposableStack,
): Promise<{ readonly url: string; readonly pids: readonly number[] }> {
  const { path: cwd } = resources.use(temporaryFolder("postgres"));
  const found = await foreignProgram("postgres");
  // PostgreSQL does not run as root.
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
  // Otherwise the kernel would write these files during a sample, and delay its syncs.
  await execute("sync", ["-f", cwd]);

  const ports = await findFreePorts(3);
  const url = `postgres://bench@127.0.0.1:${ports[0]}/postgres`;
  const pids = ["primary", ...standbys].flatMap((name, at) => {
    const own = [`--port=${ports[at]}`, `--cluster_name=${name}`, `--primary_conninfo=${url}`];
    const args = ["-D", name, ...own, ...settings];
    const server = spawn(path, args, { ...place, stdio: ["ignore", "ignore", "pipe"] });
    const log = text(server.stderr);
    // SIGKILL would leave the server's shared memory behind.
    const stop = cleanUp(() => server.kill("SIGQUIT"));
    resources.defer(async () => {
      const hasFailed = server.exitCode !== null;
      stop[Symbol.dispose]();
      const output = await log;
      if (hasFailed) throw new Error(`PostgreSQL's ${name} has failed:\n${output}`);
    });
    return server.pid ?? [];
  });
  return { url, pids };
}

/**
 * Gives the folder to the user `nobody`. An unpacked program is copied into it, because the cache
 * may be in root's home, which other users cannot enter.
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
