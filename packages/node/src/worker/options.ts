// Options for running Raft in a worker thread. Adapter objects can't be passed between threads, so
// each one is replaced by a reference to its module, which the worker uses to recreate it.

import { type SnapshotStore, QuorateError } from "@quorate/contracts";
import { type AdapterOrigin, check, schema } from "@quorate/contracts/adapter-kit";
import {
  checkOptionValues,
  type OptionRow,
  type OptionTable,
  originOf,
  row,
} from "@quorate/contracts/internal";
import type { SnapshotTuning } from "@quorate/raft";
import type { State } from "@quorate/state";
import { isPlainObject } from "@quorate/state/internal";
import { nodeOptions, type StartNodeOptions } from "../options.ts";
import { plainOptionsOf } from "../state/plain-options.ts";

/**
 * Identifies a factory function for an adapter, which the worker imports and calls with `options`.
 * Use this when an adapter needs options that aren't plain data, such as a callback.
 */
export type AdapterModule = {
  /** The module's absolute URL, such as `import.meta.resolve("@quorate/storage-file")`. */
  readonly module: string | URL;
  /** The name of the exported factory function, which may be async. */
  readonly export: string;
  /**
   * The argument to pass to the factory. It must be plain data: primitives, bytes, arrays and plain
   * objects. Any nested `AdapterModule`, such as a transport's codec, is replaced by the adapter it
   * creates.
   */
  readonly options?: unknown;
  /**
   * Set this to true if the transport reaches other nodes through a message broker such as NATS.
   */
  readonly usesBroker?: boolean;
};

/** Options for the worker thread. */
export type WorkerOptions = {
  /**
   * How long the application thread can be unresponsive, in milliseconds, before the node gives up
   * leadership and starts refusing leadership transfers. Defaults to 5000. Reads are allowed at
   * most 1500 ms, and SQL writes use their call's own time limit.
   */
  readonly hangMs?: number;
  /**
   * The worker's maximum heap size, which must be at least 16 MiB. Defaults to the standard Node.js
   * limit.
   */
  readonly maxHeapBytes?: number;
};

/** Options for `startNode` when Raft runs in a worker thread. */
export type WorkerNodeOptions<S extends State> = Omit<
  StartNodeOptions<S>,
  "worker" | "storage" | "snapshots" | "transport" | "archive" | "clock" | "random"
> & {
  /**
   * Runs Raft, storage and the transport in a worker thread, so that blocking the application's
   * event loop doesn't trigger an election. Commands and queries still run on the application
   * thread.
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
/**
 * The maximum nesting depth for options, which stops validation from recursing forever on a
 * circular object.
 */
const MAX_DEPTH = 32;

const { is, object, optional, text } = schema;

const ownModuleHint =
  "If an adapter needs more than plain data, create it in your own module and point the worker " +
  'to it: `{ module: import.meta.resolve("./adapters.js"), export: "create" }`';
const hint = `fix this option. ${ownModuleHint}`;

const moduleUrl = is(
  "an absolute URL, such as one returned by `import.meta.resolve`",
  (value) => value instanceof URL || (typeof value === "string" && URL.canParse(value)),
);
const notAnObject = is(
  "a portable adapter or `{ module, export, options }`, because the worker thread has to create it",
  (value) => isPlainObject(value) && "module" in value,
);
const absent = is(
  "omitted when the `worker` option is set, because the worker thread can't call it",
  (value) => value === undefined,
);
const adapter: schema.Schema = (value, path) =>
  notAnObject(withModules(value), path) ?? moduleAt(0)(withModules(value), path);

function adapterRow(example: string): OptionRow {
  const call = `call the adapter's factory and pass the result, as in \`${example}\``;
  return { check: adapter, hint: `${call}. ${ownModuleHint}` };
}

const workerNodeOptions: OptionTable = {
  ...nodeOptions,
  storage: { ...adapterRow("files(directory)"), isRequired: true },
  transport: adapterRow("tcp({ codec: msgpackCodec() })"),
  archive: adapterRow("s3Archive(url)"),
  snapshots: row.group({
    ...nodeOptions.snapshots.group,
    store: adapterRow("fileSnapshotStore({ directory })"),
  }),
  clock: { check: absent },
  random: { check: absent },
  host: { check: object({ startRaft: absent }) },
};

const copied: schema.Schema = (value, path) => plainAt(0)(withModules(value), path);

export function usesWorker<S extends State>(
  options: StartNodeOptions<S> | WorkerNodeOptions<S>,
): options is WorkerNodeOptions<S> {
  // The options haven't been validated yet, so don't assume anything about their shape.
  const { worker = false }: { readonly worker?: unknown } = Object(options);
  return worker !== false;
}

/** Throws `QUORATE_OPTIONS_INVALID` for the first option that has the wrong type. */
export function checkWorkerOptions(options: object): void {
  checkOptionValues(workerNodeOptions, options, { hint });
  // These options are cloned into the worker, so they must be plain data. `members` is exempt
  // because it only holds strings, so its class doesn't matter.
  const { members: _members, ...plain } = plainOptionsOf(options);
  for (const name of [...Object.keys(plain), "snapshots"]) {
    check(copied, { name, value: Reflect.get(options, name), hint });
  }
}

/**
 * Returns a copy of `value` that can be posted to the worker, with each portable adapter replaced
 * by its `AdapterModule` and each module `URL` converted to a string. Throws
 * `QUORATE_WORKER_FAILED/notStarted` if an adapter has been bundled.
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

/**
 * Returns the URL of an adapter's module, or throws if the adapter has been bundled. Importing the
 * bundle in the worker would run the whole application a second time.
 */
function urlOf({ meta, file, export: name }: AdapterOrigin): string {
  const { url = "" }: { readonly url?: string } = meta;
  const withoutExtension = url.replace(/\.[cm]?[jt]s(\?.*)?$/, "");
  if (withoutExtension.endsWith(`/${file}`)) return url;
  throw new QuorateError({
    code: "QUORATE_WORKER_FAILED",
    reason: "notStarted",
    message: `the worker thread can't import \`${name}\`, probably because it was bundled`,
    hint:
      "mark the Quorate packages as external; for example, pass `--external:quorate " +
      "--external:@quorate/*` to esbuild",
  });
}

export function isAdapterModule(value: unknown): value is AdapterModule {
  return isPlainObject(value) && "module" in value && "export" in value;
}

function moduleAt(depth: number): schema.Schema {
  return object<AdapterModule>({
    module: moduleUrl,
    export: text,
    options: plainAt(depth + 1),
    usesBroker: optional(schema.flag),
  });
}

/**
 * Only accepts plain data, because `postMessage` throws on functions and silently drops the methods
 * of class instances.
 */
function plainAt(depth: number): schema.Schema {
  return (value, path) => {
    if (depth > MAX_DEPTH) return { path, expected: "data without circular references", value };
    if (isAdapterModule(value)) return moduleAt(depth)(value, path);
    if (Array.isArray(value)) return schema.listOf(plainAt(depth + 1))(value, path);
    if (isPlainObject(value)) return schema.recordOf(plainAt(depth + 1))(value, path);
    const isPrimitive = Object(value) !== value && typeof value !== "symbol";
    if (isPrimitive || ArrayBuffer.isView(value)) return undefined;
    const expected =
      "plain data or `{ module, export, options }`, because it's sent to a worker thread";
    return { path, expected, value };
  };
}
