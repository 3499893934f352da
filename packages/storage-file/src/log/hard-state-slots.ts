// Keeps a second copy of the term and vote in `hard-state.bin`.
//
// If the disk corrupts the last write in the log, recovery can't distinguish that from a write torn
// by a crash, and discards it. Should that write contain a vote, the node could then vote twice in
// the same term. To prevent this, we write a *slot* after the vote is durable in the log but before
// acknowledging it. The slot proves to recovery that the log must contain the vote.
//
// We alternate between two slots so that a crash in the middle of a write always leaves one intact.
//
// Since overwriting a slot doesn't need any free space, slots are also used to record an *early
// compaction*: one whose record can't be appended to the log because the disk is full.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import type { EntryId, HardState } from "@quorate/contracts";
import { formatUnsupported, logCorrupt, maxVotedForBytes } from "@quorate/contracts/adapter-kit";
import { createFile, failedTo, type Place, readFile } from "../disk/file-system.ts";
import { KeptFile } from "../disk/kept-file.ts";
import { beginsWith, getUint53, setUint53, viewOf } from "../bytes.ts";
import { LOG_ID_BYTES } from "./format.ts";
import type { RecoveredLog } from "./recovery.ts";

export const hardStateFileName = "hard-state.bin";
const SLOTS_VERSION = 1;
/** Each slot gets its own page so that a torn write to one can't corrupt the other. */
const pageBytes = 4096;
const baseAt = 40 + LOG_ID_BYTES;
const nameAt = baseAt + 16;
const crcAt = nameAt + maxVotedForBytes;
const slotBytes = crcAt + 4;
const magic = Buffer.from("QUOSLOT\n");
/** Stored in place of the candidate ID's length when there's no vote. */
const noVote = 0xffffffff;

/** Records that a term and vote became durable in batch `sequence` of the log `logId`. */
export type HardStateSlot = {
  readonly logId: Uint8Array;
  readonly hardState: HardState;
  /** The sequence number of the batch containing this term and vote, or 0 if there isn't one. */
  readonly sequence: number;
  /**
   * The base from the latest early compaction, which may not be in the log yet. The index is 0 if
   * there hasn't been one.
   */
  readonly base: EntryId;
  /**
   * Starts at 1 and increases with each slot write. The valid slot with the higher generation wins.
   */
  readonly generation: number;
  /** Which of the file's two slots this is (0 or 1). */
  readonly position: number;
};

/** Updates the hard state slots while the log is open. */
export class HardStateSlots {
  readonly #place: Place;
  readonly #file: KeptFile;
  readonly #logId: Uint8Array;
  #newest: HardStateSlot | undefined;
  /** The highest compaction index known to be recorded in both slots. */
  #recordedIndex = 0;

  /** `newest` should be the slot returned by `readHardStateSlots`. */
  constructor(place: Place, logId: Uint8Array, newest: HardStateSlot | undefined) {
    this.#place = place;
    this.#file = new KeptFile(place.fileSystem, join(place.directory, hardStateFileName));
    this.#logId = logId;
    this.#newest = newest;
  }

  /**
   * Overwrites the older slot with the term and vote, unless the newer slot already matches. The
   * log batch containing them (`sequence`) must already be durable. Otherwise a crash could leave
   * the slot ahead of the log, which recovery would report as corruption.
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
   * Persists an early compaction up to `base`, which must be a durable log entry. Once this
   * resolves, it's safe to delete the segments before that entry.
   *
   * We write both slots because the log doesn't have a record of the new base yet. If the only copy
   * were corrupted, recovery would think the deleted segments had been lost.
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
   * Rewrites the newest slot, in case the previous process crashed before flushing it. Otherwise a
   * power failure while we're writing the other slot could destroy both.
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
    await storing.catch(failedTo({ action: "write the term and vote to", path }));
    this.#newest = slot;
  }

  /** Allocates both slots up front so that the node can still vote when the disk is full. */
  async #create(firstSlot: Uint8Array): Promise<void> {
    const content = Buffer.concat([firstSlot], 2 * pageBytes);
    await createFile(this.#place.fileSystem, this.#file.path, [content]);
    await this.#file.open();
  }
}

/**
 * Returns the newest valid slot, or undefined if the file doesn't exist.
 *
 * Throws `QUORATE_LOG_CORRUPT` if neither slot is valid, since a crash can only tear the one slot
 * that was being written.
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
  const expected = `a checksummed term and vote in a ${2 * pageBytes}-byte file`;
  throw logCorrupt({
    file,
    offset: 0,
    expected,
    found: `${found.length} valid slots in ${bytes.length} bytes`,
  });
}

/**
 * Throws `QUORATE_LOG_CORRUPT` if the log is missing the term and vote recorded in the slot, since
 * a node that forgets its vote could vote twice. Also throws if the slots are missing or belong to
 * a different log.
 *
 * It's fine for the log to be ahead of the slot, which happens after a crash between the two
 * writes.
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
    throw corrupt(`a log that contains batch ${slot.sequence}`, "no segments");
  }
  if (slot === undefined) throw corrupt("a hard state file alongside the log", "no such file");
  const slotsId = slot.logId.toHex();
  const logId = log.logId.toHex();
  if (slotsId !== logId) {
    throw corrupt(`the term and vote for log ${logId}`, `the term and vote for log ${slotsId}`);
  }
  const { replay, end } = log;
  if (replay.hardStateSequence >= slot.sequence) return;
  const expected = `batch ${slot.sequence}, which persisted ${describe(slot.hardState)}`;
  const found = `a log that ends at batch ${end.sequence}, in ${describe(replay.hardState)}`;
  throw logCorrupt({ file: end.segment.path, offset: end.offset, expected, found });
}

function describe({ term, votedFor }: HardState): string {
  const vote = votedFor === undefined ? "with no vote" : `with a vote for "${votedFor}"`;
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
 * Decodes one slot, returning undefined if it's invalid. Throws if it uses a newer format version.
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
