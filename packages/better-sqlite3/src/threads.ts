// Starts the driver's threads, loads local-reads.ts on demand, and checks the version of Node.

import { existsSync } from "node:fs";
import { getEnvironmentData, SHARE_ENV, setEnvironmentData, Worker } from "node:worker_threads";
import { errorOf, notStarted } from "./errors.ts";
import type { DatabasePaths } from "./file/paths.ts";
import type * as localReads from "./local-reads.ts";

/** The data from which the node's thread starts. */
export type NodeData = DatabasePaths & {
  /** The option `timeout` of the connection for which the node starts, or 0. */
  readonly timeoutMs: number;
  /** Incremented to end a loan: the program's thread must then stop reading that version. */
  readonly revocations: Int32Array;
};

export type SupervisorData = {
  readonly node: NodeData;
  /** If true, the node starts at once. Otherwise it starts with the first link. */
  readonly isEager: boolean;
  readonly isOfWorker: boolean;
  /** Counters on which the program's thread waits for the supervisor's start and exit. */
  readonly started: Int32Array;
  readonly stopped: Int32Array;
};

const BACKGROUND_THREAD = "quorate.driverThread";

/**
 * True in the supervisor's and the node's threads, and in any thread that they start. All run the
 * modules of `--require`. If such a module loads the driver, threads would start without end.
 */
export const isBackgroundThread: boolean = getEnvironmentData(BACKGROUND_THREAD) === true;

/** Runs main.ts of a folder. */
export function startThread(folder: "supervisor" | "node-thread", workerData: unknown): Worker {
  checkRuntime();
  const options = { eval: true, name: `quorate ${folder}`, env: SHARE_ENV, workerData } as const;
  setEnvironmentData(BACKGROUND_THREAD, true);
  try {
    return new Worker(scriptFor(folder), options);
  } finally {
    setEnvironmentData(BACKGROUND_THREAD, isBackgroundThread);
  }
}

/**
 * local-reads.ts needs much of @quorate/sqlite. With a static import, every process that inherits
 * the preload would load that package, and an old Node would fail before `checkRuntime`.
 *
 * Returns undefined if `require` fails, as while an `import()` is loading the same modules.
 */
export function loadLocalReads(): typeof localReads | undefined {
  const { url } = import.meta;
  // Test runners replace the imported `createRequire` by one that cannot load an ES module.
  const require = process.getBuiltinModule("node:module").createRequire(url);
  try {
    return require(/\.ts(\?.*)?$/.test(url) ? "./local-reads.ts" : "./local-reads.js");
  } catch {
    return undefined;
  }
}

/** On an unsupported runtime, the node's thread would fail to load, with an obscure error. */
export function checkRuntime(): void {
  const { versions } = process;
  const other = ["Bun", "Deno"].find((name) => name.toLowerCase() in versions);
  const [major = 0, minor = 0] = versions.node.split(".").map(Number);
  const isInRange = major > 26 || (major === 26 && minor >= 1) || (major === 24 && minor >= 16);
  if (other === undefined && isInRange) return;
  const runtime = other ?? process.version;
  throw errorOf({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: `a replicated database needs Node ^24.16 or >=26.1, and this is ${runtime}`,
    hint: "use the latest release of Node 24, or of Node 26 or later",
    outcome: "none",
  });
}

/** With the flag `--input-type`, Node rejects a file as the entry point of a thread. */
function scriptFor(folder: string): string {
  // The URL of this file is missing in a CommonJS bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const file = url.replace(/\/threads\.([jt]s)(\?.*)?$/, `/${folder}/main.$1`);
  if (file !== url && existsSync(new URL(file))) return `import(${JSON.stringify(file)})`;
  throw notStarted(
    "the files of the database's thread are missing, probably because of a bundler",
    "keep the package external, as with --external:@quorate/better-sqlite3 of esbuild",
  );
}
