// Configurations: their members, the facts about each member, their encoding as entries, and their history in the log. A server
// uses the newest configuration, committed or not; truncating the log restores an older one. Thesis 4.1.

import { assert, invalid, required } from "./errors.ts";
import { isId, maxNameLength } from "./message-fields.ts";
import type { Configuration, Entry, NodeId, ServerRecord } from "./types.ts";

/** True between the two steps of a change that replaces more than one voter at once. Thesis 4.3. */
export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing !== undefined;
}

/** Returns all servers that receive the log. */
export function membersOf({ voters, learners, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing, ...learners])];
}

/** Returns all voters, in a joint configuration of both sides. */
export function votersOf({ voters, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing])];
}

/** Encodes a configuration as the data of an entry: JSON in ASCII. */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  if (!Array.isArray(configuration?.voters)) {
    throw invalid("the argument is not a configuration", 'pass { voters: ["n1"], learners: [] }');
  }
  const ascii = JSON.stringify(configuration).replaceAll(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return Uint8Array.from(ascii, (character) => character.charCodeAt(0));
}

/** Decodes the configuration in an entry. Returns undefined if the data is not a valid configuration. */
export function decodeConfiguration(entry: Pick<Entry, "data">): Configuration | undefined {
  if (!ArrayBuffer.isView(entry?.data))
    throw invalid("the argument is not an entry", "pass { data: Uint8Array }");
  try {
    const parsed: unknown = JSON.parse(textOf(entry.data));
    return isConfiguration(parsed) ? parsed : undefined;
  } catch {
    return undefined;
  }
}

/** Bytes converted per call: the number of arguments of a call is limited. */
const TEXT_BYTES = 4096;

function textOf(ascii: Uint8Array): string {
  let text = "";
  for (let from = 0; from < ascii.byteLength; from += TEXT_BYTES) {
    const piece: string = Reflect.apply(
      String.fromCharCode,
      undefined,
      ascii.subarray(from, from + TEXT_BYTES),
    );
    text += piece;
  }
  return text;
}

/** True if a value has the form of a configuration. */
export function isConfiguration(value: unknown): value is Configuration {
  const { voters, learners, outgoing = voters, records = [] } = fieldsOf(value);
  if (!isIdList(voters) || !isIdList(learners) || !isIdList(outgoing)) return false;
  return (
    voters.length > 0 &&
    outgoing.length > 0 &&
    areRecords(records, [...voters, ...learners, ...outgoing])
  );
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  // Any object can be read as a record of unknown values.
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
}

function isIdList(value: unknown): value is readonly NodeId[] {
  return Array.isArray(value) && value.every(isId);
}

/** Highest priority of a member. */
const MAX_PRIORITY = 100;
/** Longest address of a member, in UTF-16 units. */
export const MAX_ADDRESS_LENGTH = 1024;

/** Returns the record of a member; undefined if there is none. */
export function recordOf({ records = [] }: Configuration, id: NodeId): ServerRecord | undefined {
  return records.find((record) => record.id === id);
}

/** Returns the incarnation of a member; undefined if any is accepted. */
export function incarnationOf(configuration: Configuration, id: NodeId): string | undefined {
  return recordOf(configuration, id)?.incarnation;
}

/** Returns the address of a member; undefined if the configuration has none. */
export function addressOf(configuration: Configuration, id: NodeId): string | undefined {
  return recordOf(configuration, id)?.address;
}

/** Returns the leadership priority of a member. */
export function priorityOf(configuration: Configuration, id: NodeId): number {
  return recordOf(configuration, id)?.priority ?? 0;
}

/** True if responses from this incarnation count for the member. */
export function isCurrentIncarnation(
  configuration: Configuration,
  id: NodeId,
  incarnation: string | undefined,
): boolean {
  const expected = incarnationOf(configuration, id);
  return expected === undefined || expected === incarnation;
}

/** True once the configuration contains incarnations. The first leader records them in its first entry. */
export function isFormed({ records = [] }: Configuration): boolean {
  return records.some(({ incarnation }) => incarnation !== undefined);
}

type Facts = { readonly [Fact in keyof ServerRecord]: ServerRecord[Fact] | undefined } & {
  readonly id: NodeId;
};

/** Returns the configuration with these facts about one member replaced; undefined removes a fact. */
export function withRecord(configuration: Configuration, { id, ...facts }: Facts): Configuration {
  const merged = { ...recordOf(configuration, id), ...facts };
  const known = Object.fromEntries(
    Object.entries(merged).filter(([, value]) => value !== undefined),
  );
  const others = (configuration.records ?? []).filter((record) => record.id !== id);
  const hasFacts = Object.keys(known).some((fact) => fact !== "id");
  const records = hasFacts ? [...others, { ...known, id }] : others;
  const { records: _replaced, ...rest } = configuration;
  return records.length === 0 ? rest : { ...rest, records };
}

/** Returns the configuration without the records of servers that are no longer members. */
export function withoutStaleRecords({ records = [], ...rest }: Configuration): Configuration {
  const members = membersOf(rest);
  const kept = records.filter(({ id }) => members.includes(id));
  return kept.length === 0 ? rest : { ...rest, records: kept };
}

/** True for a valid list of records. */
function areRecords(value: unknown, members: readonly NodeId[]): value is readonly ServerRecord[] {
  if (!Array.isArray(value)) return false;
  const ids = value.map((record: unknown) => (isRecord(record) ? record.id : undefined));
  return ids.every(
    (id, position) => id !== undefined && members.includes(id) && ids.indexOf(id) === position,
  );
}

/** True if a configuration can store these facts about a member. */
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

/** True for a whole number from 0 to {@link MAX_PRIORITY}. */
export function isPriority(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0 && Number(value) <= MAX_PRIORITY;
}

function isTextUpTo(value: unknown, length: number): boolean {
  return value === undefined || (typeof value === "string" && value.length <= length);
}

/** A configuration and its index in the log. */
export type PlacedConfiguration = {
  /** For the initial configuration: 0, or the base index of a compacted log. */
  readonly index: number;
  readonly configuration: Configuration;
};

/** The configurations of one log, oldest first. */
export class ConfigurationHistory {
  #placed: readonly PlacedConfiguration[];

  constructor(first: PlacedConfiguration, entries: readonly Entry[]) {
    this.#placed = [first, ...entries.map(placed)];
  }

  /** The configuration in use. */
  get current(): PlacedConfiguration {
    return required(this.#placed.at(-1), "the configuration of the log");
  }

  /** Returns the configuration in use as of `index`. */
  asOf(index: number): PlacedConfiguration {
    return this.#placed.findLast((each) => each.index <= index) ?? this.current;
  }

  /** Returns all configurations that any server may still use: the newest committed one and those after it. */
  since(commitIndex: number): readonly PlacedConfiguration[] {
    const committed = this.asOf(commitIndex);
    return this.#ofCluster.filter(({ index }) => index >= committed.index);
  }

  /** True if the configurations up to `commitIndex` contain a member, but the latest of them does not. */
  hasRemoved(id: NodeId, commitIndex: number): boolean {
    const committed = this.#ofCluster.filter(({ index }) => index <= commitIndex);
    const last = committed.findLastIndex(({ configuration }) =>
      membersOf(configuration).includes(id),
    );
    return last !== -1 && last < committed.length - 1;
  }

  /** Returns the index of the latest configuration with this member; undefined if there is none. */
  lastIndexWith(id: NodeId): number | undefined {
    return this.#ofCluster.findLast(({ configuration }) => membersOf(configuration).includes(id))
      ?.index;
  }

  /** Adds a configuration, which is in use from now on. */
  append(entry: Entry): void {
    this.#placed = [...this.#placed, placed(entry)];
  }

  /** Makes `first` the initial configuration. Keeps later ones only if their entries were kept. */
  rebase(first: PlacedConfiguration, { keepsTail }: { readonly keepsTail: boolean }): void {
    this.#placed = [
      first,
      ...(keepsTail ? this.#placed.filter(({ index }) => index > first.index) : []),
    ];
  }

  /** Removes the configurations from `index` on. */
  truncateFrom(index: number): void {
    this.#placed = this.#placed.filter((each) => each.index < index);
  }

  /**
   * The configurations that the cluster has had. If the first entry names the founders, the initial
   * configuration of this server is not among them. A server that was added later may list itself
   * there, and would then take itself for a voter, or for a removed founder.
   */
  get #ofCluster(): readonly PlacedConfiguration[] {
    return this.#placed[1]?.index === 1 ? this.#placed.slice(1) : this.#placed;
  }
}

function placed(entry: Entry): PlacedConfiguration {
  const configuration = decodeConfiguration(entry);
  assert(
    configuration !== undefined,
    () => `entry ${entry.index} of kind configuration does not contain one`,
  );
  return { index: entry.index, configuration };
}
