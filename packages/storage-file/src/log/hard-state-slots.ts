// A second copy of term and vote, outside the log. There are two slots, written alternately after the log's own record is
// durable and before the write is acknowledged. If the end of the log with the latest vote is damaged, the log looks as if
// its last write were torn; the slot proves that it was durable. A slot needs no space, so it also records a compaction that
// waits behind a write for which the disk is full.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { EntryId, HardState } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, maxVotedForBytes } from "@quorate/contracts/adapter-kit";
import { createFile, failedTo, overwrite, type Place, readFile } from "../disk/file-system.ts";
import { beginsWith, getUint53, hexOf, LOG_ID_BYTES, setUint53, viewOf } from "./format.ts";
import type { RecoveredLog } from "./recovery.ts";

export const hardStateFileName = "hard-state.bin";
const SLOTS_VERSION = 1;
/** Each slot has a page of its own, so that writing one never touches the other. */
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
  /** Number of the batch with the record, or 0. */
  readonly sequence: number;
  /** The log is compacted at least up to this entry, even without a record of that. Index 0 at first. */
  readonly base: EntryId;
  /** Counts the writes of slots from 1. The valid slot with the higher generation is the newest. */
  readonly generation: number;
  /** Position of the slot in the file, 0 or 1. */
  readonly position: number;
};

/** Writes the slots of an open log. */
export class HardStateSlots {
  readonly #place: Place;
  readonly #logId: Uint8Array;
  #newest: HardStateSlot | undefined;
  /** The index up to which both slots are known to record a compaction. */
  #recordedIndex = 0;

  /** `newest` is the result of `readHardStateSlots`. */
  constructor(place: Place, logId: Uint8Array, newest: HardStateSlot | undefined) {
    this.#place = place;
    this.#logId = logId;
    this.#newest = newest;
  }

  /**
   * Persists term and vote in the newest slot, unless they are there already. Their record in the log, in batch `sequence`,
   * must be durable.
   */
  async record(hardState: HardState, sequence: number): Promise<void> {
    const newest = this.#newest;
    if (
      newest?.hardState.term === hardState.term &&
      newest.hardState.votedFor === hardState.votedFor
    )
      return;
    await this.#write({ hardState, sequence, base: newest?.base ?? { index: 0, term: 0 } });
  }

  /**
   * Persists a compaction to a durable entry of the log. The segments before that entry may be deleted afterwards. The log has
   * no copy of this base, so both slots get one.
   */
  async recordBase(base: EntryId): Promise<void> {
    const newest = this.#newest;
    if (newest === undefined || base.index <= this.#recordedIndex) return;
    const content = base.index > newest.base.index ? { ...newest, base } : newest;
    await this.#write(content);
    await this.#write(content);
    this.#recordedIndex = content.base.index;
  }

  /** Writes the newest slot again. It may be readable but not durable, and must be durable before the other one is written. */
  async persistAgain(): Promise<void> {
    if (this.#newest !== undefined) await this.#store(this.#newest);
  }

  #write(content: Pick<HardStateSlot, "hardState" | "sequence" | "base">): Promise<void> {
    const newest = this.#newest;
    const position = newest === undefined ? 0 : 1 - newest.position;
    const generation = (newest?.generation ?? 0) + 1;
    return this.#store({ ...content, logId: this.#logId, generation, position });
  }

  async #store(slot: HardStateSlot): Promise<void> {
    const { fileSystem, directory } = this.#place;
    const path = join(directory, hardStateFileName);
    const bytes = encodeSlot(slot);
    // The file has its full size from the start, so that a vote needs no space.
    const storing =
      this.#newest === undefined
        ? createFile(fileSystem, path, [Buffer.concat([bytes], 2 * pageBytes)])
        : overwrite(fileSystem, { path, position: slot.position * pageBytes, bytes });
    await storing.catch(failedTo({ action: "write term and vote to", path }));
    this.#newest = slot;
  }
}

/**
 * Returns the newest valid slot, or undefined if the file does not exist. A crash can tear the slot that is being written,
 * but never both.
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
 * Throws if the log ends before the batch in which term and vote became durable, or if its slots are missing. Later
 * batches of the log may have a newer term and vote: the process may have ended between the two writes.
 */
export function refuseForgottenVote(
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
  const [slotsId, logId] = [hexOf(slot.logId), hexOf(log.logId)];
  if (slotsId !== logId) throw corrupt(`term and vote of log ${logId}`, `those of log ${slotsId}`);
  const { replay, end } = log;
  if (replay.hardStateSequence >= slot.sequence) return;
  const expected = `batch ${slot.sequence}, in which ${describe(slot.hardState)} became durable`;
  const found = `a log that ends with batch ${end.sequence} and ${describe(replay.hardState)}`;
  throw logCorrupt({ file: end.segment.path, offset: end.offset, expected, found });
}

function describe({ term, votedFor }: HardState): string {
  return `term ${term} ${votedFor === undefined ? "without a vote" : `with a vote for ${votedFor}`}`;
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

/** Returns undefined if the slot is not valid. Throws if a later version of the program wrote it. */
function decodeSlot(file: Uint8Array, position: number, path: string): HardStateSlot | undefined {
  const bytes = file.subarray(position * pageBytes, position * pageBytes + slotBytes);
  if (bytes.length < slotBytes || !beginsWith(bytes, magic)) return undefined;
  const view = viewOf(bytes);
  if (view.getUint32(crcAt, true) !== crc32(bytes.subarray(0, crcAt))) return undefined;
  const version = view.getUint32(8, true);
  if (version > SLOTS_VERSION)
    throw formatUnsupported({ file: path, version, supported: SLOTS_VERSION });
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
