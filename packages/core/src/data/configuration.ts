// Helpers for inspecting, updating and validating cluster configurations, and for encoding them as
// log entries. See thesis 4.1.

import { invalid } from "./errors.ts";
import { isId, maxNameLength } from "./message-fields.ts";
import type { Configuration, Entry, NodeId, ServerRecord } from "./types.ts";

/**
 * Returns true for a joint configuration, the intermediate step used to change several voters at
 * once (thesis 4.3).
 */
export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing !== undefined;
}

/** Returns every server that the log is replicated to, including learners and outgoing voters. */
export function membersOf({ voters, learners, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing, ...learners])];
}

/** Returns all voters, including the outgoing voters of a joint configuration. */
export function votersOf({ voters, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing])];
}

/** Encodes a configuration as ASCII-only JSON, for use as the data of a log entry. */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  if (!Array.isArray(configuration?.voters)) {
    throw invalid(
      "the argument is not a valid configuration",
      'pass { voters: ["n1"], learners: [] }',
    );
  }
  const ascii = JSON.stringify(configuration).replaceAll(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return Uint8Array.from(ascii, (character) => character.charCodeAt(0));
}

/** Decodes the configuration stored in a log entry. Returns undefined if the data is invalid. */
export function decodeConfiguration(entry: Pick<Entry, "data">): Configuration | undefined {
  if (!ArrayBuffer.isView(entry?.data)) {
    throw invalid(
      "the argument is not a log entry",
      "pass an object of the form `{ data: Uint8Array }`",
    );
  }
  try {
    const parsed: unknown = JSON.parse(decodeAscii(entry.data));
    return isConfiguration(parsed) ? parsed : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Bytes are decoded in chunks because JavaScript engines limit the number of arguments to a call.
 */
const CHUNK_BYTES = 4096;

/**
 * Avoids `TextDecoder`, which isn't part of ECMAScript, so that the core can run on any runtime.
 */
function decodeAscii(bytes: Uint8Array): string {
  let text = "";
  for (let from = 0; from < bytes.byteLength; from += CHUNK_BYTES) {
    const chunk = bytes.subarray(from, from + CHUNK_BYTES);
    const piece: string = Reflect.apply(String.fromCharCode, undefined, chunk);
    text += piece;
  }
  return text;
}

/** Returns true if the value is a well-formed configuration. */
export function isConfiguration(value: unknown): value is Configuration {
  const { voters, learners, outgoing = voters, ticket, records = [] } = fieldsOf(value);
  if (!isIdList(voters) || !isIdList(learners) || !isIdList(outgoing)) return false;
  const isPair = new Set([...voters, ...outgoing]).size === 2;
  if (ticket !== undefined && !(isId(ticket) && isPair)) return false;
  return (
    voters.length > 0 &&
    outgoing.length > 0 &&
    areRecords(records, [...voters, ...learners, ...outgoing])
  );
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  // This cast is safe because any object can be read as a record of unknown values.
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}

function isIdList(value: unknown): value is readonly NodeId[] {
  return Array.isArray(value) && value.every(isId);
}

const MAX_PRIORITY = 100;
/** The maximum length of a member's address, in UTF-16 code units. */
export const MAX_ADDRESS_LENGTH = 1024;

/** Returns the member's record, or undefined if it doesn't have one. */
export function recordOf({ records = [] }: Configuration, id: NodeId): ServerRecord | undefined {
  return records.find((record) => record.id === id);
}

/** Returns the member's recorded incarnation, or undefined if any incarnation is accepted. */
export function incarnationOf(configuration: Configuration, id: NodeId): string | undefined {
  return recordOf(configuration, id)?.incarnation;
}

/** Returns the member's leadership priority, which defaults to 0. */
export function priorityOf(configuration: Configuration, id: NodeId): number {
  return recordOf(configuration, id)?.priority ?? 0;
}

/** Returns true if the configuration contains incarnations, which the first leader records. */
export function isBootstrapped({ records = [] }: Configuration): boolean {
  return records.some(({ incarnation }) => incarnation !== undefined);
}

type Details = { readonly [Fact in keyof ServerRecord]: ServerRecord[Fact] | undefined } & {
  readonly id: NodeId;
};

/**
 * Returns a copy of the configuration with the given fields updated in one member's record. Setting
 * a field to undefined removes it.
 */
export function withRecord(
  configuration: Configuration,
  { id, ...details }: Details,
): Configuration {
  const merged = { ...recordOf(configuration, id), ...details };
  const known = Object.fromEntries(
    Object.entries(merged).filter(([, value]) => value !== undefined),
  );
  const others = (configuration.records ?? []).filter((record) => record.id !== id);
  const hasDetails = Object.keys(known).some((fact) => fact !== "id");
  const records = hasDetails ? [...others, { ...known, id }] : others;
  const { records: _replaced, ...rest } = configuration;
  return records.length === 0 ? rest : { ...rest, records };
}

/** Returns a copy of the configuration without records for servers that are no longer members. */
export function withoutStaleRecords({ records = [], ...rest }: Configuration): Configuration {
  const members = membersOf(rest);
  const kept = records.filter(({ id }) => members.includes(id));
  return kept.length === 0 ? rest : { ...rest, records: kept };
}

/** Returns true if the value is an array of valid records, with at most one per member. */
function areRecords(value: unknown, members: readonly NodeId[]): value is readonly ServerRecord[] {
  if (!Array.isArray(value)) return false;
  const ids = value.map((record: unknown) => (isRecord(record) ? record.id : undefined));
  return ids.every(
    (id, position) => id !== undefined && members.includes(id) && ids.indexOf(id) === position,
  );
}

/** Returns true if the value is a well-formed member record. */
export function isRecord(value: unknown): value is ServerRecord {
  const { id, incarnation, address, promotes, priority } = fieldsOf(value);
  return (
    isId(id) &&
    isTextUpTo(incarnation, maxNameLength) &&
    isTextUpTo(address, MAX_ADDRESS_LENGTH) &&
    (promotes === undefined || typeof promotes === "boolean") &&
    (priority === undefined || isPriority(priority))
  );
}

/** Returns true if the value is an integer from 0 to {@link MAX_PRIORITY}. */
export function isPriority(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= MAX_PRIORITY;
}

function isTextUpTo(value: unknown, length: number): boolean {
  return value === undefined || (typeof value === "string" && value.length <= length);
}
