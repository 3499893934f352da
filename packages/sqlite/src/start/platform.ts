// Rejects operating systems, SQLite versions and file systems that can't support a replicated
// database. These checks run before the node opens any of its files.

import fs, { statfsSync } from "node:fs";
import { dirname, join } from "node:path";
import { codeOf, messageOf, QuorateError } from "@quorate/contracts";
import { asStorageFailure } from "@quorate/contracts/adapter-kit";
import { isOlder } from "@quorate/contracts/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import type { Setup } from "../sql/connection.ts";
import { mayBeForLackOfSpace } from "../sql/errors.ts";
import { nodeSqlite } from "../sql/node-sqlite.ts";
import { runSelfTest } from "./self-test.ts";

/** The properties of the current system that replication depends on. */
export type System = {
  readonly platform: string;
  /** Undefined if `node:sqlite` isn't available. */
  readonly sqliteVersion: string | undefined;
};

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
  checkSystem({ platform: process.platform, sqliteVersion: findSqliteVersion() });
  try {
    await nodeFileSystem.makeDirectory(directory);
    checkIsLocal(directory);
    // Use a uniquely named subdirectory, because the data directory isn't locked yet and another
    // process may be using it.
    using scratch = fs.mkdtempDisposableSync(join(directory, "scratch-check-"));
    checkFileSystem(scratch.path, setup);
  } catch (error) {
    throw asStorageFailure(error, { action: "open", path: dirname(directory) });
  }
}

/** Throws `QUORATE_RUNTIME_UNSUPPORTED` if the system can't support a replicated database. */
export function checkSystem({ platform, sqliteVersion }: System): void {
  if (platform === "win32") {
    const hint = "use a Linux container, or use WSL 2 and keep the data on its Linux file system";
    throw unsupported("Windows doesn't allow unlinking a file while SQLite has it open", hint);
  }
  if (sqliteVersion === undefined) {
    const hint =
      "use an official Node.js build, and don't pass the `--no-experimental-sqlite` flag";
    throw unsupported("the `node:sqlite` module isn't available in this runtime", hint);
  }
  if (isOlder(sqliteVersion, { than: MIN_SQLITE })) {
    const reason = `SQLite ${MIN_SQLITE} or later is required, but this Node.js has ${sqliteVersion}`;
    throw unsupported(reason, UPDATE_NODE);
  }
}

function findSqliteVersion(): string | undefined {
  if (process.getBuiltinModule("node:sqlite") === undefined) return undefined;
  using database = new (nodeSqlite().DatabaseSync)(":memory:");
  return String(database.prepare("select sqlite_version() as version").get()?.["version"]);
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
