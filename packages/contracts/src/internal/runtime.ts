// Refuses to run on a runtime that's too old. npm only warns about `engines`, so without this check
// a missing built-in would throw a `TypeError` much later, possibly in the middle of a write.
//
// An old Node.js has to link our modules before it can get here. That's why the build compiles
// `using` away, and why we reach recent additions to Node.js's modules through their default export.

import { QuorateError } from "../errors.ts";

type Versions = Readonly<Record<string, string | undefined>>;
type Host = { readonly process?: { readonly versions?: Versions } };
type Command = { readonly stderr: { write(text: string): unknown }; exit(code: number): unknown };

/** Must match `engines.node` in the packages' manifests. */
const MIN_NODE = "26";
/** Before this version, `node:sqlite` silently truncates the strings it reads at the first NUL. */
const MIN_NODE_FOR_DATABASE = "26.1";
const UPDATE_NODE = "Use the latest release of Node.js 26, or a later version.";
const USAGE_EXIT_CODE = 2;

/**
 * Checks that this runtime is recent enough to run a node and its adapters.
 *
 * @throws QuorateError `QUORATE_RUNTIME_UNSUPPORTED` if it isn't.
 */
export function checkRuntime(): void {
  const error = runtimeError();
  if (error !== undefined) throw error;
}

/** Like `checkRuntime`, but for a command. It prints the error without a stack trace, and exits. */
export function exitIfRuntimeUnsupported(command: Command): void {
  const error = runtimeError();
  if (error === undefined) return;
  command.stderr.write(`${error.message} (${error.code})\n${error.hint}\n`);
  command.exit(USAGE_EXIT_CODE);
}

/** The client doesn't use ES2026, so it also accepts older browsers and hosts that imitate Node.js. */
export function checkClientRuntime(): void {
  if (thisRuntime().nodeVersion !== undefined && !hasEs2026()) checkRuntime();
}

/**
 * A replicated database only runs on Node.js. Bun and Deno have their own SQLite and worker threads,
 * which our fault injection tests don't cover.
 */
export function checkDatabaseRuntime(): void {
  const { name, nodeVersion } = thisRuntime();
  if (nodeVersion !== undefined && !isOlder(nodeVersion, { than: MIN_NODE_FOR_DATABASE })) return;
  const requirement = `a replicated database requires Node.js ${MIN_NODE_FOR_DATABASE} or later`;
  throw unsupported(`${requirement}, but this is ${name}`, UPDATE_NODE);
}

/** Compares dotted version numbers, ignoring a suffix such as `-pre`. */
export function isOlder(version: string, { than }: { readonly than: string }): boolean {
  const parts = version.split(".").map((part) => Number.parseInt(part));
  const differences = than.split(".").map((part, at) => (parts[at] ?? 0) - Number(part));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

function runtimeError(): QuorateError | undefined {
  const { name, nodeVersion } = thisRuntime();
  // Don't rely on `hasEs2026` alone. A polyfill would satisfy it on Node.js 22, which computes the
  // wrong checksum for an empty buffer.
  if (nodeVersion !== undefined && isOlder(nodeVersion, { than: MIN_NODE })) {
    const message = `Quorate requires Node.js ${MIN_NODE} or later, but this is ${name}`;
    return unsupported(message, UPDATE_NODE);
  }
  if (hasEs2026()) return undefined;
  const message = `Quorate requires ES2026, which ${name} doesn't support`;
  return unsupported(message, `Update it, or use Node.js ${MIN_NODE} or later.`);
}

/** Tests for the most recent of the built-ins that we use. */
function hasEs2026(): boolean {
  return "getOrInsert" in Map.prototype;
}

/** `nodeVersion` is only set on Node.js itself, although Bun and Deno also report one. */
function thisRuntime(): { readonly name: string; readonly nodeVersion?: string } {
  const { bun, deno, node } = (globalThis as Host).process?.versions ?? {};
  if (bun !== undefined) return { name: `Bun ${bun}` };
  if (deno !== undefined) return { name: `Deno ${deno}` };
  if (node !== undefined) return { name: `Node.js ${node}`, nodeVersion: node };
  return { name: "this browser" };
}

function unsupported(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_RUNTIME_UNSUPPORTED", message, hint });
}
