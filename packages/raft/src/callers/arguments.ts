// Schemas for the adapters and call arguments that users pass to a node. They protect applications
// that don't use a type checker, by rejecting invalid values before they can have any effect.

import { check, checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { consistencies } from "@quorate/contracts/internal";
import type { Configuration, MembershipChange } from "@quorate/core";
import type {
  CallOptions,
  ChangeOptions,
  IteratorOptions,
  ProposeOptions,
  QueryOptions,
} from "../api.ts";

const { count, duration, exactObject, flag, listOf, object, oneOf, optional, port, text } = schema;

export const storageSchema: schema.Schema = withExample(
  port(
    "a log storage adapter",
    "load",
    "initialise",
    "write",
    "writeMetadata",
    "read",
    "compact",
    "close",
  ),
  (directory) => `\`files(${directory})\` from @quorate/storage-file`,
);

export const snapshotStoreSchema: schema.Schema = withExample(
  port("a snapshot store", "load", "create", "openLatest", "close"),
  (directory) => `\`fileSnapshotStore({ directory: ${directory} })\` from @quorate/storage-file`,
);

export const transportSchema: schema.Schema = withExample(
  port("a transport", "start", "setPeers", "send", "close"),
  () =>
    "`tcp({ codec: msgpackCodec() })` from @quorate/transport-tcp, or " +
    "`nats({ servers, codec: msgpackCodec() })` from @quorate/transport-nats",
);

const archiveMethods = withExample(
  port("an archive", "put", "get", "list", "delete"),
  (quoted, value) =>
    value.startsWith("s3:")
      ? `\`s3Archive(${quoted})\` from @quorate/archive-s3`
      : `\`directoryArchive(${quoted})\` from @quorate/archive-directory, or \`s3Archive(url)\``,
);

/**
 * Adds a hint for when a path or name is passed in place of an adapter. `exampleOf` returns the call
 * to make instead, and may only show the `quoted` form of the value.
 */
function withExample(
  adapter: schema.Schema,
  exampleOf: (quoted: string, value: string) => string,
): schema.Schema {
  return (value, path) => {
    const mismatch = adapter(value, path);
    if (mismatch === undefined || typeof value !== "string" || value === "") return mismatch;
    // Only repeat a short, plain path, because anything else could be or contain a secret.
    const isPlain = /^(s3:\/\/)?[\w./~-]{1,35}$/.test(value);
    return { ...mismatch, hint: `pass ${exampleOf(isPlain ? `"${value}"` : "…", value)}` };
  };
}

export const archiveSchema: schema.Schema = (value, path) =>
  archiveMethods(value, path) ?? object({ name: text, whyNoWitness: optional(text) })(value, path);

export const clockSchema: schema.Schema = port("a clock", "now", "wallTime", "schedule", "defer");

const machineMethods = port("a state machine", "apply", "query", "snapshot", "restore");
const durableMethods = port("a durable state machine", "apply", "query", "persist", "install");
/**
 * Catches async methods at startup. The node also checks each return value, but it could be weeks
 * before the first snapshot is taken.
 */
const synchronous = schema.is(
  "synchronous",
  (method) => !Object.prototype.toString.call(method).includes("Async"),
);
const commonFields = { query: synchronous, zeroCopy: optional(flag) };
const machineFields = object({ ...commonFields, snapshot: synchronous });
const durableFields = object({ ...commonFields, snapshots: optional(snapshotStoreSchema) });

export const stateMachineSchema: schema.Schema = (value, path) => {
  if (!isDurable(value)) return machineMethods(value, path) ?? machineFields(value, path);
  return durableMethods(value, path) ?? durableFields(value, path);
};

/** Returns true if the state machine manages its own snapshot storage. */
export function isDurable(machine: unknown): machine is { persist: unknown; install: unknown } {
  if (typeof machine !== "object" || machine === null) return false;
  return "persist" in machine && "install" in machine;
}

export const configurationSchema: schema.Schema = object<Configuration>({
  voters: listOf(schema.id),
  learners: listOf(schema.id),
  outgoing: optional(listOf(schema.id)),
  ticket: optional(schema.id),
  records: optional(listOf(object({ id: schema.id }))),
});

const fieldsOfChange: Readonly<Record<MembershipChange["type"], schema.Schema>> = {
  addLearner: object({ address: optional(text), promotes: optional(flag) }),
  promote: object({}),
  demote: object({}),
  remove: object({}),
  readmit: object({ incarnation: text }),
  move: object({ address: text }),
  prioritize: object({ priority: schema.number }),
};
const anyChange = object({ type: oneOf(...Object.keys(fieldsOfChange)), id: text });

export const changesSchema: schema.Schema = listOf(
  // The cast is safe because `anyChange` validates `type` before it's used to pick the second
  // schema.
  (value, path) =>
    anyChange(value, path) ?? fieldsOfChange[(value as MembershipChange).type](value, path),
);

/** Options that are common to all calls. */
const callFields: Readonly<Record<keyof CallOptions, schema.Schema>> = {
  timeoutMs: optional(duration),
  signal: optional(schema.signal),
};

const forwardableOptions = optional(
  exactObject<ProposeOptions>({ ...callFields, forward: optional(flag) }),
);

type OptionsKind = "call" | "query" | "change" | "close" | "iterator";

/** The options schema for each kind of call. */
export const optionsOf: Readonly<Record<OptionsKind, schema.Schema>> = {
  iterator: exactObject<IteratorOptions>({ signal: callFields.signal }),
  call: optional(exactObject<CallOptions>(callFields)),
  query: exactObject<QueryOptions>({
    ...callFields,
    consistency: optional(oneOf(...consistencies)),
    forward: optional(flag),
    minIndex: optional(count),
    maxAgeMs: optional(duration),
    requestsLease: optional(flag),
  }),
  change: exactObject<ChangeOptions>({
    ...callFields,
    forward: optional(flag),
    expectedIndex: optional(count),
    force: optional(flag),
  }),
  close: optional(exactObject({ timeoutMs: optional(duration), handOver: optional(flag) })),
};

/**
 * Validates the arguments to a method on `RaftNode` or its worker proxy. Throws
 * `QUORATE_ARGUMENT_INVALID` if they're invalid.
 */
export function checkCall(
  method: "propose" | "changeMembership" | "transferLeadership" | "leave",
  first: unknown,
  options?: unknown,
): void {
  switch (method) {
    case "propose":
      checkCommand(first);
      return checkArgument(forwardableOptions, "options", options);
    case "changeMembership":
      checkArgument(changesSchema, "changes", first);
      return checkArgument(optionsOf.change, "options", options);
    case "transferLeadership":
      checkArgument(optional(text), "to", first);
      return checkArgument(forwardableOptions, "options", options);
    case "leave":
      return checkArgument(oneOf("drain", "cluster"), "step", first);
  }
}

/** Throws `QUORATE_ARGUMENT_INVALID` if the command isn't a byte array. */
function checkCommand(data: unknown): void {
  const hint =
    "encode the command as bytes, for example with `new " +
    "TextEncoder().encode(JSON.stringify(command))`";
  check(schema.bytes, { name: "data", value: data, hint, code: "QUORATE_ARGUMENT_INVALID" });
}

/**
 * Throws `QUORATE_ARGUMENT_INVALID` if the application calls the `RaftNode` constructor directly.
 */
export function checkConstruction(options: unknown, recovered: unknown): void {
  const error = {
    hint: "use `RaftNode.start(options)` to create a node",
    code: "QUORATE_ARGUMENT_INVALID",
  };
  check(schema.anyObject, { name: "options", value: options, ...error });
  check(object({ restored: schema.anyObject }), { name: "recovered", value: recovered, ...error });
}
