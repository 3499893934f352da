// Rejects Node.js versions, SQLite versions and file systems that can't support a replicated
// database. These checks run before the node opens any of its files.

import { mkdtempSync, rmSync, statfsSync } from "node:fs";
import { dirname, join } from "node:path";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { asStorageFailure } from "@quorate/contracts/adapter-kit";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import type { Setup } from "../sql/connection.ts";
import { mayBeForLackOfSpace } from "../sql/errors.ts";
import { nodeSqlite } from "../sql/node-sqlite.ts";
import { runSelfTest } from "./self-test.ts";

/** The properties of the current runtime that replication depends on. */
export type Runtime = {
  readonly platform: string;
  readonly nodeVersion: string;
  /**
   * Set when running on Bun or Deno. `nodeVersion` isn't enough to detect them, because both also
   * report a Node.js version.
   */
  readonly otherRuntime?: string | undefined;
  /** Undefined if `node:sqlite` isn't available. */
  readonly sqlite: { readonly version: string; readonly lacks: readonly string[] } | undefined;
};

/**
 * In earlier versions, `node:sqlite` silently truncates the strings it reads at the first NUL
 * character.
 */
const MIN_NODE = "26.1";
/** Earlier SQLite versions have a race condition in WAL mode that can corrupt the database. */
const MIN_SQLITE = "3.51.3";
const UPDATE_NODE = "use the latest release of Node.js 26, or a later version";
const USE_LOCAL_DISK =
  "set the `data` option to a directory on a local file system, such as ext4, XFS, ZFS or APFS";

/**
 * Network file systems, keyed by the type that `statfs` returns on Linux. They're unsupported
 * because SQLite's WAL mode relies on shared memory.
 */
const networkFileSystems = new Map([
  [0x6969, "NFS"],
  [0x517b, "SMB"],
  [0xff534d42, "SMB"],
  [0xfe534d42, "SMB"],
  [0x01021997, "9p"],
  [0x00c36400, "CephFS"],
  [0x5346414f, "AFS"],
  [0x6b414653, "AFS"],
  [0x0bd00bd0, "Lustre"],
  [0x786f4256, "vboxsf"],
]);

/** The error codes that `link` fails with on file systems that don't support hard links. */
const noHardLinks = new Set(["EPERM", "ENOTSUP", "ENOSYS", "EMLINK", "EXDEV"]);

/**
 * Creates `directory` and runs a self-test of replication and the user's `setup` function in it.
 * Rejects with `QUORATE_RUNTIME_UNSUPPORTED`, `QUORATE_STORAGE_FAILED`, or the error from `setup`.
 */
export async function checkPlatform(directory: string, setup: Setup | undefined): Promise<void> {
  checkRuntime(thisRuntime());
  try {
    await nodeFileSystem.makeDirectory(directory);
    checkIsLocal(directory);
    // Use a uniquely named subdirectory, because the data directory isn't locked yet and another
    // process may be using it.
    const scratch = mkdtempSync(join(directory, "scratch-check-"));
    try {
      checkFileSystem(scratch, setup);
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  } catch (error) {
    throw asStorageFailure(error, { action: "open", path: dirname(directory) });
  }
}

/** Throws `QUORATE_RUNTIME_UNSUPPORTED` if the runtime can't support a replicated database. */
export function checkRuntime({ platform, nodeVersion, otherRuntime, sqlite }: Runtime): void {
  // Check for Windows first, since telling those users to upgrade Node.js wouldn't help.
  if (platform === "win32") {
    const hint = "use a Linux container, or use WSL 2 and keep the data on its Linux file system";
    throw unsupported("Windows doesn't allow unlinking a file while SQLite has it open", hint);
  }
  // Bun and Deno have their own SQLite and worker thread implementations, which our fault injection
  // tests don't cover.
  if (otherRuntime !== undefined) {
    throw unsupported(
      `Node.js ${MIN_NODE} or later is required, but this is ${otherRuntime}`,
      UPDATE_NODE,
    );
  }
  if (isOlder(nodeVersion, { than: MIN_NODE })) {
    throw unsupported(
      `Node.js ${MIN_NODE} or later is required, but this is Node.js ${nodeVersion}`,
      UPDATE_NODE,
    );
  }
  if (sqlite === undefined) {
    const hint =
      "use an official Node.js build, and don't pass the `--no-experimental-sqlite` flag";
    throw unsupported("the `node:sqlite` module isn't available in this runtime", hint);
  }
  if (sqlite.lacks.length > 0) {
    const reason = `\`node:sqlite\` in Node.js ${nodeVersion} doesn't support ${sqlite.lacks.join(", ")}`;
    throw unsupported(reason, UPDATE_NODE);
  }
  if (isOlder(sqlite.version, { than: MIN_SQLITE })) {
    const reason =
      `SQLite ${MIN_SQLITE} or later is required, but Node.js ${nodeVersion} ` +
      `includes ${sqlite.version}`;
    throw unsupported(reason, UPDATE_NODE);
  }
}

function thisRuntime(): Runtime {
  const { platform, versions } = process;
  const hasSqlite = process.getBuiltinModule?.("node:sqlite") !== undefined;
  const otherRuntime = ["Bun", "Deno"].find((name) => name.toLowerCase() in versions);
  const sqlite = hasSqlite && otherRuntime === undefined ? describeSqlite() : undefined;
  return { platform, nodeVersion: versions.node, otherRuntime, sqlite };
}

function describeSqlite(): Runtime["sqlite"] {
  const sqlite = nodeSqlite();
  const database = new sqlite.DatabaseSync(":memory:");
  const statement = database.prepare("select sqlite_version() as version");
  const lacks = [
    ...missingIn(sqlite, ["backup"]),
    ...missingIn(database, ["isTransaction", "setAuthorizer", "enableDefensive"]),
    ...missingIn(statement, ["columns", "setReturnArrays"]),
  ];
  const version = String(statement.get()?.["version"]);
  database.close();
  return { version, lacks };
}

function missingIn(object: object, names: readonly string[]): string[] {
  return names.filter((name) => !(name in object));
}

function isOlder(version: string, { than }: { readonly than: string }): boolean {
  const parts = version.split(".").map((part) => Number.parseInt(part));
  const differences = than.split(".").map((part, at) => (parts[at] ?? 0) - Number(part));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

function checkIsLocal(directory: string): void {
  if (process.platform !== "linux") return;
  // Convert to unsigned, because 32-bit systems report the larger type values as negative numbers.
  const type = BigInt.asUintN(32, statfsSync(directory, { bigint: true }).type);
  const name = networkFileSystems.get(Number(type));
  if (name === undefined) return;
  throw unsupported(`"${directory}" is on a network file system (${name})`, USE_LOCAL_DISK);
}

function checkFileSystem(scratch: string, setup: Setup | undefined): void {
  try {
    runSelfTest(scratch, setup);
  } catch (cause) {
    const code = codeOf(cause) ?? "";
    const { syscall }: { readonly syscall?: string } = Object(cause);
    const place = `the file system containing "${dirname(scratch)}"`;
    if (syscall === "link" && noHardLinks.has(code)) {
      throw unsupported(`${place} doesn't support hard links`, USE_LOCAL_DISK, cause);
    }
    // Rethrow errors such as a full disk or a failing `setup`, since they don't mean that the file
    // system is unsupported.
    if (syscall !== undefined || mayBeForLackOfSpace(code) || code === "QUORATE_OPTIONS_INVALID") {
      throw cause;
    }
    const reason =
      `the replication self-test failed: ${messageOf(cause)}. The most likely cause is that ` +
      `${place} doesn't keep memory-mapped files consistent with ordinary writes`;
    throw unsupported(reason, USE_LOCAL_DISK, cause);
  }
}

function unsupported(reason: string, hint: string, cause?: unknown): QuorateError {
  const message = `can't run a replicated database here: ${reason}`;
  return new QuorateError({ code: "QUORATE_RUNTIME_UNSUPPORTED", message, hint, cause });
}
