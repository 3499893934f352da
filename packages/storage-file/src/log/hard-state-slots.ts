// A second copy of term and vote, in `hard-state.bin`.
//
// Suppose the last write of the log holds a vote, and the disk corrupts it. Recovery cannot tell
// this from a write that a crash has torn. It would drop the vote, and the node could vote twice
// in one term. A slot prevents that: it is written after the vote is durable in the log and before
// the write is acknowledged, so it proves that the log must contain the vote.
//
// There are two slots, written alternately, so that a crash during a write leaves one intact.
//
// Writing a slot needs no disk space. So the slots also record an "early compaction", whose record
// cannot be appended to the log because the disk is full.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { EntryId, HardState } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, maxVotedForBytes } from "@quorate/contracts/adapter-kit";
import { createFile, failedTo, type Place, readFile } from "../disk/file-system.ts";
import { KeptFile } from "../disk/kept-file.ts";
import { beginsWith, getUint53, hexOf, setUint53, viewOf } from "../bytes.ts";
import { LOG_ID_BYTES } from "./format.ts";
import type { RecoveredLog } from "./recovery.ts";

export const hardStateFileName = "hard-state.bin";
const SLOTS_VERSION = 1;
/** Each slot has a page of its own, so that a torn write of one slot cannot corrupt the other. */
const pageBytes = 4096;
const baseAt = 40 + LOG_ID_BYTES;
const nameAt = baseAt + 16;
const crcAt = nameAt + maxVotedForBytes;
const slotBytes = crcAt + 4;
const magic = Buffer.from("QUOSLOT\n");
/** The length field of a slot without a vote. */
const noVote = 0xffffffff;

/** The contents of a slot: term and vote, which became durable in batch `sequence` of this log. */
export type HardStateSlot = {
  readonly logId: Uint8Array;
  readonly hardState: HardState;
  /** The number of the batch that holds this term and vote, or 0 if the log has no such batch. */
  readonly sequence: number;
  /** The base of the last early compaction, which the log may lack. Index 0 if there was none. */
  readonly base: EntryId;
  /** Counts the writes of slots from 1. The valid slot with the higher generation is the newest. */
  readonly generation: number;
  /** Position of the slot in the file, 0 or 1. */
  readonly position: number;
};

/** Writes the slots of an open log. */
export class HardStateSlots {
  readonly #place: Place;
  readonly #file: KeptFile;
  readonly #logId: Uint8Array;
  #newest: HardStateSlot | undefined;
  /** The index up to which both slots are known to record a compaction. */
  #recordedIndex = 0;

  /** `newest` is the result of `readHardStateSlots`. */
  constructor(place: Place, logId: Uint8Array, newest: HardStateSlot | undefined) {
    this.#place = place;
    this.#file = new KeptFile(place.fileSystem, join(place.directory, hardStateFileName));
    this.#logId = logId;
    this.#newest = newest;
  }

  /**
   * Writes term and vote over the older slot, unless the newest slot already has them. Batch
   * `sequence`, which holds them in the log, must be durable. Otherwise a crash could leave a slot
   * that is ahead of the log, and recovery would report corruption.
   */
  async record(hardState: HardState, sequence: number): Promise<void> {
    const newest = this.#newest;
    if (
      newest?.hardState.term === hardState.term &&
      newest.hardState.votedFor === hardState.votedFor
    ) {
      return;
    }
    await this.#write({ hardState, sequence, base: newest?.base ?? { index: 0, term: 0 } });
  }

  /**
   * Persists an early compaction up to `base`, which must be a durable entry of the log. The
   * segments before that entry may be deleted afterwards.
   *
   * Both slots are written, because the log has no record of this base yet. With only one copy,
   * corruption of that slot would make the deleted segments look lost.
   */
  async recordBase(base: EntryId): Promise<void> {
    const newest = this.#newest;
    if (newest === undefined || base.index <= this.#recordedIndex) return;
    const content = base.index > newest.base.index ? { ...newest, base } : newest;
    await this.#write(content);
    await this.#write(content);
    this.#recordedIndex = content.base.index;
  }

  /**
   * Writes the newest slot again, because the previous process may have crashed before syncing it.
   * Otherwise a loss of power during the next write, to the other slot, could destroy both slots.
   */
  async persistAgain(): Promise<void> {
    if (this.#newest !== undefined) await this.#store(this.#newest);
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  #write(content: Pick<HardStateSlot, "hardState" | "sequence" | "base">): Promise<void> {
    const newest = this.#newest;
    const position = newest === undefined ? 0 : 1 - newest.position;
    const generation = (newest?.generation ?? 0) + 1;
    return this.#store({ ...content, logId: this.#logId, generation, position });
  }

  async #store(slot: HardStateSlot): Promise<void> {
    const { path } = this.#file;
    const bytes = encodeSlot(slot);
    const storing =
      this.#newest === undefined
        ? this.#create(bytes)
        : this.#file.overwrite(bytes, slot.position * pageBytes);
    await storing.catch(failedTo({ action: "write term and vote to", path }));
    this.#newest = slot;
  }

  /** The file has its full size from the start, so that a vote needs no space. */
  async #create(firstSlot: Uint8Array): Promise<void> {
    const content = Buffer.concat([firstSlot], 2 * pageBytes);
    await createFile(this.#place.fileSystem, this.#file.path, [content]);
    await this.#file.open();
  }
}

/**
 * Returns the newest valid slot, or undefined if the file does not exist.
 *
 * Throws `QUORATE_LOG_CORRUPT` if neither slot is valid. A crash can tear only the slot that is
 * being written, so two invalid slots mean corruption.
 */
export async function readHardStateSlots(
  { fileSystem, directory }: Place,
  names: readonly string[],
): Promise<HardStateSlot | undefined> {
  if (!names.includes(hardStateFileName)) return undefined;
  const file = join(directory, hardStateFileName);
  const bytes = await readFile(fileSystem, file);
  const found = [0, 1].flatMap((position) => decodeSlot(bytes, position, file) ?? []);
  const [newest] = found.toSorted((one, other) => other.generation - one.generation);
  if (newest !== undefined && bytes.length === 2 * pageBytes) return newest;
  const expected = `term and vote with their checksum, in a file of ${2 * pageBytes} bytes`;
  throw logCorrupt({
    file,
    offset: 0,
    expected,
    found: `${found.length} valid slots in ${bytes.length} bytes`,
  });
}

/**
 * Throws `QUORATE_LOG_CORRUPT` if the log lacks the term and vote that the slot records, or if the
 * slots are missing or belong to another log. A node that forgot its vote could vote twice.
 *
 * The log may be ahead of the slot: the process may have crashed between the two writes.
 */
export function checkLogAgainstSlot(
  place: Place,
  slot: HardStateSlot | undefined,
  log: RecoveredLog | undefined,
): void {
  const file = join(place.directory, hardStateFileName);
  const corrupt = (expected: string, found: string) =>
    logCorrupt({ file, offset: (slot?.position ?? 0) * pageBytes, expected, found });
  if (log === undefined) {
    if (slot === undefined || slot.sequence === 0) return;
    throw corrupt(`a log that reaches batch ${slot.sequence}`, "no segment");
  }
  if (slot === undefined) throw corrupt("term and vote beside the log", "no such file");
  const slotsId = hexOf(slot.logId);
  const logId = hexOf(log.logId);
  if (slotsId !== logId) throw corrupt(`term and vote of log ${logId}`, `those of log ${slotsId}`);
  const { replay, end } = log;
  if (replay.hardStateSequence >= slot.sequence) return;
  const expected = `batch ${slot.sequence}, in which ${describe(slot.hardState)} became durable`;
  const found = `a log that ends with batch ${end.sequence} and ${describe(replay.hardState)}`;
  throw logCorrupt({ file: end.segment.path, offset: end.offset, expected, found });
}

function describe({ term, votedFor }: HardState): string {
  const vote = votedFor === undefined ? "without a vote" : `with a vote for ${votedFor}`;
  return `term ${term} ${vote}`;
}

function encodeSlot({ hardState, sequence, base, generation, logId }: HardStateSlot): Uint8Array {
  const bytes = new Uint8Array(slotBytes);
  const view = viewOf(bytes);
  const name =
    hardState.votedFor === undefined ? undefined : new TextEncoder().encode(hardState.votedFor);
  bytes.set(magic);
  view.setUint32(8, SLOTS_VERSION, true);
  view.setUint32(12, name?.length ?? noVote, true);
  setUint53(view, 16, generation);
  setUint53(view, 24, hardState.term);
  setUint53(view, 32, sequence);
  bytes.set(logId, 40);
  setUint53(view, baseAt, base.index);
  setUint53(view, baseAt + 8, base.term);
  bytes.set(name ?? [], nameAt);
  view.setUint32(crcAt, crc32(bytes.subarray(0, crcAt)), true);
  return bytes;
}

/**
 * Returns undefined if the slot is not valid. Throws if a later version of the program wrote it.
 */
function decodeSlot(file: Uint8Array, position: number, path: string): HardStateSlot | undefined {
  const bytes = file.subarray(position * pageBytes, position * pageBytes + slotBytes);
  if (bytes.length < slotBytes || !beginsWith(bytes, magic)) return undefined;
  const view = viewOf(bytes);
  if (view.getUint32(crcAt, true) !== crc32(bytes.subarray(0, crcAt))) return undefined;
  const version = view.getUint32(8, true);
  if (version > SLOTS_VERSION) {
    throw formatUnsupported({ file: path, version, supported: SLOTS_VERSION });
  }
  const nameBytes = view.getUint32(12, true);
  const votedFor = new TextDecoder().decode(
    bytes.subarray(nameAt, Math.min(crcAt, nameAt + nameBytes)),
  );
  return {
    logId: bytes.slice(40, baseAt),
    hardState: { term: getUint53(view, 24), votedFor: nameBytes === noVote ? undefined : votedFor },
    sequence: getUint53(view, 32),
    base: { index: getUint53(view, baseAt), term: getUint53(view, baseAt + 8) },
    generation: getUint53(view, 16),
    position,
  };
}
