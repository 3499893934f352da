// The options of a node whose Raft runs in a worker thread. Objects cannot move between threads, so
// each adapter is replaced by the name of its module, and the worker creates it again.

import { type SnapshotStore, QuorateError } from "@quorate/contracts";
import { type AdapterOrigin, check, schema } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, type OptionTable, originOf, row } from "@quorate/contracts/internal";
import type { SnapshotTuning } from "@quorate/raft";
import type { State } from "@quorate/state";
import { nodeOptions, type StartNodeOptions } from "../options.ts";
import { plainOptionsOf } from "../state/plain-options.ts";

/**
 * Names a function that makes an adapter. The worker imports it and calls it with `options`. Use it
 * for an adapter whose options are not plain data, such as a callback.
 */
export type AdapterModule = {
  /** An absolute URL, such as `import.meta.resolve("@quorate/storage-file")`. */
  readonly module: string | URL;
  /** The name of the exported function. It may return a promise. */
  readonly export: string;
  /**
   * Plain data: primitives, bytes, arrays and plain objects. An `AdapterModule` inside it, such as
   * the codec of a transport, is replaced by what its function returns.
   */
  readonly options?: unknown;
  /** Set it for a transport that finds the nodes through a broker, such as NATS. */
  readonly usesBroker?: boolean;
};

/** The settings of the worker thread. */
export type WorkerOptions = {
  /**
   * If the application's thread does not respond for this many milliseconds, the node transfers
   * its leadership and accepts no transfer. Default 5000. A read has at most 1500, and a write of
   * SQL has the limit of its call.
   */
  readonly hangMs?: number;
  /** The limit of the worker's heap, at least 16 MiB. Default: Node's own limit. */
  readonly maxHeapBytes?: number;
};

/** The options of `startNode` with Raft in a worker thread. */
export type WorkerNodeOptions<S extends State> = Omit<
  StartNodeOptions<S>,
  "worker" | "storage" | "snapshots" | "transport" | "archive" | "clock" | "random"
> & {
  /**
   * Runs Raft, the stores and the transport in a worker thread, so that an application that blocks
   * its event loop causes no election. Commands and queries stay in the application's thread.
   */
  readonly worker: true | WorkerOptions;
  readonly storage: StartNodeOptions<S>["storage"] | AdapterModule;
  readonly transport?: StartNodeOptions<S>["transport"] | AdapterModule;
  readonly archive?: StartNodeOptions<S>["archive"] | AdapterModule;
  readonly snapshots?: SnapshotTuning & { readonly store?: SnapshotStore | AdapterModule };
  readonly clock?: undefined;
  readonly random?: undefined;
};

export const DEFAULT_HANG_MS = 5000;
/** The deepest nesting of options. It ends the check of an object that contains itself. */
const MAX_DEPTH = 32;

const { is, object, optional, text } = schema;

const hint =
  "correct this option. If an adapter needs more than plain data, create it in a module of " +
  'your own for the worker: { module: import.meta.resolve("./adapters.js"), export: "create" }';

const moduleUrl = is(
  "an absolute URL, as import.meta.resolve returns it",
  (value) => value instanceof URL || (typeof value === "string" && URL.canParse(value)),
);
const notAnObject = is(
  "a portable adapter or { module, export, options }, because the worker thread creates it",
  (value) => isPlainObject(value) && "module" in value,
);
const absent = is(
  "absent with the option worker, because the worker thread cannot call it",
  (value) => value === undefined,
);
const adapter: schema.Schema = (value, path) =>
  notAnObject(withModules(value), path) ?? moduleAt(0)(withModules(value), path);

const workerNodeOptions: OptionTable = {
  ...nodeOptions,
  storage: { check: adapter, isRequired: true },
  transport: { check: adapter },
  archive: { check: adapter },
  snapshots: row.group({ ...nodeOptions.snapshots.group, store: { check: adapter } }),
  clock: { check: absent },
  random: { check: absent },
  host: { check: object({ startRaft: absent }) },
};

const copied: schema.Schema = (value, path) => plainAt(0)(withModules(value), path);

export function usesWorker<S extends State>(
  options: StartNodeOptions<S> | WorkerNodeOptions<S>,
): options is WorkerNodeOptions<S> {
  // The options are not checked yet.
  const { worker = false }: { readonly worker?: unknown } = Object(options);
  return worker !== false;
}

/** Throws `QUORATE_OPTIONS_INVALID` for the first option with a wrong type. */
export function checkWorkerOptions(options: object): void {
  checkOptionValues(workerNodeOptions, options, { hint });
  // A port copies these options. `members` holds only strings, so it may be of any class.
  const { members: _members, ...plain } = plainOptionsOf(options);
  for (const name of [...Object.keys(plain), "snapshots"]) {
    check(copied, { name, value: Reflect.get(options, name), hint });
  }
}

/**
 * Returns a copy of `value` that a port can send: each portable adapter is replaced by its
 * `AdapterModule`, and each `URL` of a module by its string. Throws
 * `QUORATE_WORKER_FAILED/notStarted`.
 */
export function withModules(value: unknown, depth = 0): unknown {
  if (depth > MAX_DEPTH) return value;
  const inner = (each: unknown) => withModules(each, depth + 1);
  const origin = originOf(value);
  if (origin !== undefined) {
    return { module: urlOf(origin), export: origin.export, options: inner(origin.options) };
  }
  if (isAdapterModule(value) && value.module instanceof URL) {
    return inner({ ...value, module: value.module.href });
  }
  if (Array.isArray(value)) return value.map(inner);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, inner(each)]));
}

/** A worker that imported the URL of a bundle would run the whole application again. */
function urlOf({ meta, file, export: name }: AdapterOrigin): string {
  const { url = "" }: { readonly url?: string } = meta;
  const withoutExtension = url.replace(/\.[cm]?[jt]s(\?.*)?$/, "");
  if (withoutExtension.endsWith(`/${file}`)) return url;
  throw new QuorateError({
    code: "QUORATE_WORKER_FAILED",
    reason: "notStarted",
    message: `the worker thread cannot import ${name}, probably because of a bundler`,
    hint: "keep the packages external, as with --external:quorate --external:@quorate/* of esbuild",
  });
}

export function isAdapterModule(value: unknown): value is AdapterModule {
  return isPlainObject(value) && "module" in value && "export" in value;
}

export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  // Test runners make objects in another realm, which has an `Object.prototype` of its own.
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function moduleAt(depth: number): schema.Schema {
  return object<AdapterModule>({
    module: moduleUrl,
    export: text,
    options: plainAt(depth + 1),
    usesBroker: optional(schema.flag),
  });
}

/** Accepts only plain data. A port rejects a function, and silently drops an instance's methods. */
function plainAt(depth: number): schema.Schema {
  return (value, path) => {
    if (depth > MAX_DEPTH) return { path, expected: "data without a cycle", value };
    if (isAdapterModule(value)) return moduleAt(depth)(value, path);
    if (Array.isArray(value)) return schema.listOf(plainAt(depth + 1))(value, path);
    if (isPlainObject(value)) return schema.recordOf(plainAt(depth + 1))(value, path);
    const isPrimitive = Object(value) !== value && typeof value !== "symbol";
    if (isPrimitive || ArrayBuffer.isView(value)) return undefined;
    const expected = "plain data or { module, export, options }, because a worker thread gets it";
    return { path, expected, value };
  };
}
