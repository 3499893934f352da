// The shapes of the values that a user passes to a node: adapters, and the arguments of calls.
// They protect programs without a type checker. A wrong value is rejected before it has any effect.

import { check, consistencies, idShape, shape } from "@quorate/contracts/internal";
import type { Configuration, MembershipChange } from "@quorate/core";
import type { CallOptions, ChangeOptions, QueryOptions } from "../api.ts";

const { count, duration, exactObject, flag, listOf, object, oneOf, optional, port, text } = shape;

export const storageShape: shape.Shape = port(
  "a log storage",
  "load",
  "initialise",
  "write",
  "writeNotes",
  "read",
  "compact",
  "close",
);

export const snapshotStoreShape: shape.Shape = port(
  "a snapshot store",
  "load",
  "create",
  "openLatest",
  "close",
);

export const transportShape: shape.Shape = port(
  "a transport",
  "start",
  "setPeers",
  "send",
  "close",
);

export const clockShape: shape.Shape = port("a clock", "now", "wallTime", "schedule", "defer");

export const stateMachineShape: shape.Shape = port(
  "a state machine",
  "apply",
  "query",
  "snapshot",
  "restore",
);

export const configurationShape: shape.Shape = object<Configuration>({
  voters: listOf(idShape),
  learners: listOf(idShape),
  outgoing: optional(listOf(idShape)),
  records: optional(listOf(object({ id: idShape }))),
});

const fieldsOfChange: Readonly<Record<MembershipChange["type"], shape.Shape>> = {
  addLearner: object({ address: optional(text), promotes: optional(flag) }),
  promote: object({}),
  demote: object({}),
  remove: object({}),
  readmit: object({ incarnation: text }),
  move: object({ address: text }),
  prioritize: object({ priority: shape.number }),
};
const anyChange = object({ type: oneOf(...Object.keys(fieldsOfChange)), id: text });

export const changesShape: shape.Shape = listOf(
  // `anyChange` has checked the type before it selects the second shape.
  (value, path) =>
    anyChange(value, path) ?? fieldsOfChange[(value as MembershipChange).type](value, path),
);

export const leavingShape: shape.Shape = oneOf("duties", "cluster");

/** The options that every call has. */
const callFields: Readonly<Record<keyof CallOptions, shape.Shape>> = {
  timeoutMs: optional(duration),
  signal: optional(shape.signal),
};

/** The shape of the options of each kind of call. */
export const optionsOf: Readonly<Record<"call" | "query" | "change" | "close", shape.Shape>> = {
  call: optional(exactObject<CallOptions>(callFields)),
  query: exactObject<QueryOptions>({
    ...callFields,
    consistency: optional(oneOf(...consistencies)),
    forward: optional(flag),
    minIndex: optional(count),
    maxAgeMs: optional(duration),
  }),
  change: exactObject<ChangeOptions>({
    ...callFields,
    expectedIndex: optional(count),
    force: optional(flag),
  }),
  close: optional(exactObject({ timeoutMs: optional(duration) })),
};

/** Throws `QUORATE_ARGUMENT_INVALID` unless a command consists of bytes. */
export function checkCommand(data: unknown): void {
  const hint =
    "encode the command as bytes, " +
    "for example with new TextEncoder().encode(JSON.stringify(command))";
  check(shape.bytes, { name: "data", value: data, hint, code: "QUORATE_ARGUMENT_INVALID" });
}

/** Throws `QUORATE_ARGUMENT_INVALID` if a program calls the constructor of `RaftNode` itself. */
export function checkConstruction(options: unknown, recovered: unknown): void {
  const error = {
    hint: "create a node with RaftNode.start(options)",
    code: "QUORATE_ARGUMENT_INVALID",
  };
  check(shape.anyObject, { name: "options", value: options, ...error });
  check(object({ restored: shape.anyObject }), { name: "recovered", value: recovered, ...error });
}
