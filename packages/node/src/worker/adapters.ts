// Runs in the worker thread, where it imports the modules named in the options and creates the
// adapters.

import {
  type Archive,
  isQuorateError,
  type LogStorage,
  messageOf,
  QuorateError,
  type SnapshotStore,
  type Transport,
} from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";
import {
  createTransport,
  noTransport,
  type Placement,
  snapshotStoreSchema,
  storageSchema,
  transportSchema,
} from "@quorate/raft/internal";
import { isPlainObject } from "@quorate/state/internal";
import { type AdapterModule, isAdapterModule } from "./options.ts";
import type { Adapters } from "./raft-host.ts";

export type AdapterModules = {
  readonly storage: AdapterModule;
  readonly store: AdapterModule | undefined;
  readonly transport: AdapterModule | undefined;
  readonly archive: AdapterModule | undefined;
  readonly placement: Placement;
  /** The transport's listen address, or undefined for a standalone node. */
  readonly address: string | undefined;
};

/**
 * Creates and validates the adapters. Rejects with `QUORATE_OPTIONS_INVALID`, or with any
 * `QuorateError` that an adapter throws.
 */
export async function loadAdapters(modules: AdapterModules): Promise<Adapters> {
  const stores = await make(modules.storage, "storage");
  // `files` returns both the log storage and the snapshot store, whereas other factories only
  // return the log storage.
  const hasBothStores = isPlainObject(stores) && "storage" in stores;
  const storage = hasBothStores ? stores["storage"] : stores;
  const snapshots = hasBothStores ? stores["snapshots"] : undefined;
  const includedStore = isPlainObject(snapshots) ? snapshots["store"] : undefined;
  const store = modules.store ? await make(modules.store, "snapshots.store") : includedStore;
  const transport = await makeTransport(modules);
  const archive = modules.archive && (await make(modules.archive, "archive"));
  checkAdapter(storageSchema, "storage", storage);
  checkAdapter(schema.optional(snapshotStoreSchema), "snapshots.store", store);
  checkAdapter(transportSchema, "transport", transport);
  // The casts are safe because the stores and transport were validated above, and `RaftNode.start`
  // validates the archive.
  return {
    storage: storage as LogStorage,
    store: store as SnapshotStore | undefined,
    transport: transport as Transport,
    archive: archive as Archive | undefined,
  };
}

async function makeTransport(modules: AdapterModules): Promise<unknown> {
  const { transport, placement, address = "" } = modules;
  if (transport === undefined) return noTransport;
  const made = await make(transport, "transport");
  if (typeof made !== "function") return made;
  // The cast is safe because `createTransport` validates the function's result.
  return createTransport(made as (address: string) => Transport, placement, address);
}

async function make(adapter: AdapterModule, option: string): Promise<unknown> {
  const { module, export: name } = adapter;
  const url = String(module);
  const exported: Readonly<Record<string, unknown>> = await import(/* @vite-ignore */ url).catch(
    (cause: unknown) => {
      const message = `the worker thread couldn't import "${url}": ${messageOf(cause)}`;
      const hint = "install the package, and mark it as external if you bundle your application";
      throw invalid(`${option}.module`, { message, hint, cause });
    },
  );
  const factory = exported[name];
  if (typeof factory !== "function") {
    const message = `module "${url}" doesn't export a function named "${name}"`;
    const hint = `use one of its exports: ${Object.keys(exported).join(", ")}`;
    throw invalid(`${option}.export`, { message, hint });
  }
  const options = await withAdapters(adapter.options, `${option}.options`);
  try {
    return await factory(options);
  } catch (cause) {
    if (isQuorateError(cause)) throw cause;
    const message = `function "${name}" in module "${url}" threw an error: ${messageOf(cause)}`;
    throw invalid(option, { message, hint: "check this adapter's options", cause });
  }
}

/** Recursively replaces each `AdapterModule` in the options with the adapter it creates. */
async function withAdapters(value: unknown, option: string): Promise<unknown> {
  if (isAdapterModule(value)) return make(value, option);
  if (Array.isArray(value)) {
    return Promise.all(value.map((each, position) => withAdapters(each, `${option}[${position}]`)));
  }
  if (!isPlainObject(value)) return value;
  const options: Record<string, unknown> = {};
  for (const [key, each] of Object.entries(value)) {
    options[key] = await withAdapters(each, `${option}.${key}`);
  }
  return options;
}

function checkAdapter(expected: schema.Schema, name: string, value: unknown): void {
  check(expected, { name, value, hint: "specify an export that returns this kind of adapter" });
}

function invalid(
  option: string,
  fields: { readonly message: string; readonly hint: string; readonly cause?: unknown },
): QuorateError {
  const message = `${option}: ${fields.message}`;
  const details = { option };
  return new QuorateError({ ...fields, code: "QUORATE_OPTIONS_INVALID", message, details });
}
