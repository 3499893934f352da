// Reads the environment variables that the driver itself needs. The node reads the other
// `QUORATE_*` variables.

import { resolve } from "node:path";
import { checkPath, checkVariableEncoding } from "@quorate/contracts/internal";
import { invalidSetting } from "./errors.ts";
import { type DatabasePaths, defaultDirectoryOf, realPathOf } from "./file/paths.ts";
import { type ProcessSettings, PROTOCOL_VERSION, type ReplicationVariables } from "./protocol.ts";

/**
 * Captured at startup so that relative paths still resolve correctly if the application calls
 * `chdir`.
 */
const startDirectory = process.cwd();

const NODE_VARIABLES = ["QUORATE_DATABASE", "QUORATE_DATA", "QUORATE_PEERS", "QUORATE_ARCHIVE"];
const REPLICATION_VARIABLES = [
  "QUORATE_PEERS",
  "QUORATE_LISTEN",
  "QUORATE_ARCHIVE",
  "QUORATE_WITNESS",
];
const PATHS = [
  "QUORATE_DATABASE",
  "QUORATE_DATA",
  "QUORATE_OPTIONS_FILE",
  "QUORATE_ARCHIVE",
  "QUORATE_ARCHIVE_KEY_FILE",
];

const DEFAULT_HANG_MS = 30_000;
/**
 * A lower limit would kill healthy applications, and probably means that the user gave the value in
 * seconds.
 */
const MIN_HANG_MS = 1000;

export function configuredFile(): string | undefined {
  checkVariableEncoding(process.env);
  const path = pathIn("QUORATE_DATABASE");
  return path === undefined ? undefined : realPathOf(path);
}

export function configuredDirectory(): string | undefined {
  return pathIn("QUORATE_DATA");
}

export function pathsOf(file: string): DatabasePaths {
  return { file, directory: configuredDirectory() ?? defaultDirectoryOf(file) };
}

/** Returns true if environment variables configure a node for this process (rule 1 in index.ts). */
export function isConfigured(): boolean {
  return NODE_VARIABLES.some((name) => process.env[name] !== undefined);
}

export function processSettings(): ProcessSettings {
  return {
    protocolVersion: PROTOCOL_VERSION,
    replicationVariables: replicationVariables(),
    usesStandby: usesStandby(),
  };
}

export function replicationVariables(): ReplicationVariables {
  const names = REPLICATION_VARIABLES.filter(isSet);
  return Object.fromEntries(names.map((name) => [name, normalizedValueOf(name)]));
}

/** Returns true if the variable is set, treating an empty value or `false` as unset. */
export function isSet(name: string): boolean {
  const text = process.env[name] ?? "";
  return text !== "" && text !== "false";
}

/** Normalizes a variable so that equivalent paths and address lists compare equal. */
function normalizedValueOf(name: string): string {
  const text = process.env[name]?.trim() ?? "";
  if (text.includes("://")) return text;
  if (name === "QUORATE_ARCHIVE") return realPathOf(resolve(startDirectory, text));
  const addresses = text.split(/\s*,\s*/);
  return addresses.toSorted().join();
}

/** Returns the first variable in `others` that's unset or has a different value in this process. */
export function findDifferingVariable(others: ReplicationVariables): string | undefined {
  const own = replicationVariables();
  return Object.keys(others).find((name) => own[name] !== others[name]);
}

export function usesStandby(): boolean | undefined {
  return flagIn("QUORATE_STANDBY");
}

/** Returns how long an active application may block outside SQL, which can be `Infinity`. */
export function hangLimitMs(): number {
  const text = process.env["QUORATE_STANDBY_HANG_MS"];
  if (!text) return DEFAULT_HANG_MS;
  const limitMs = Number(text);
  if (limitMs >= MIN_HANG_MS) return limitMs;
  throw invalidSetting(
    `environment variable QUORATE_STANDBY_HANG_MS has invalid value "${text}"`,
    `set it to a number of milliseconds that's at least ${MIN_HANG_MS}, or to "Infinity" to ` +
      "turn off hang detection",
  );
}

export function beginsImmediate(): boolean {
  return flagIn("QUORATE_BEGIN_IMMEDIATE") ?? false;
}

/**
 * Makes the path variables absolute. Otherwise a child process with a different working directory
 * would create a second database.
 */
export function makePathsAbsolute(): void {
  for (const name of PATHS) {
    const text = process.env[name];
    if (text && !text.includes("://")) process.env[name] = pathIn(name);
  }
}

/**
 * Returns a function that throws if any `QUORATE_*` variable has changed since this call. If
 * `dotenv` runs too late, the node will already have started without its peers, and each server
 * would end up with its own separate database.
 */
export function rememberVariables(): () => void {
  const before = { ...process.env };
  const hasChanged = (name: string) =>
    name.startsWith("QUORATE_") && process.env[name] !== before[name];
  return () => {
    const changed = Object.keys(process.env).find(hasChanged);
    if (changed === undefined) return;
    throw invalidSetting(
      `the application set the ${changed} environment variable after the node had already started`,
      "set it before the application starts, for example with `node --env-file=.env`. If " +
        "several servers have already started without their peers, keep the data directory on " +
        "only one of them",
    );
  };
}

function flagIn(name: string): boolean | undefined {
  const text = process.env[name];
  if (!text) return undefined;
  if (text === "true" || text === "false") return text === "true";
  throw invalidSetting(
    `environment variable ${name} has invalid value "${text}"`,
    'set it to "true" or "false"',
  );
}

function pathIn(name: string): string | undefined {
  const text = process.env[name]?.trim();
  if (text === undefined) return undefined;
  checkPath(name, text);
  const isPath = text !== "" && text !== ":memory:" && !/^(?:file|sqlite3?):/.test(text);
  if (isPath) return resolve(startDirectory, text);
  throw invalidSetting(
    `environment variable ${name} is invalid: "${text}" isn't a file system path`,
    "set it to a path",
  );
}
