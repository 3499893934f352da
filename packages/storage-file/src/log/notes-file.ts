// The file `notes.bin`, which holds the notes that a node keeps beside its log.
//
// The file has two equal copies, which are overwritten one after the other. A crash tears at most
// one copy, and only the first write needs disk space.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import { maxNotesBytes } from "@quorate/contracts";
import {
  creationFailed,
  formatUnsupported,
  logCorrupt,
  writeRefused,
} from "@quorate/contracts/adapter-kit";
import type { FileSupply } from "./file-supply.ts";
import { createFile, failedTo, overwrite, type Place, readFile } from "../disk/file-system.ts";
import { beginsWith, viewOf } from "../bytes.ts";

const notesFileName = "notes.bin";
const NOTES_VERSION = 1;
const magic = Buffer.from("QUONOTE\n");
const headerBytes = 20;
const checksumAt = 16;
const copyBytes = 64 * 1024;

/** Reads and writes the notes of a locked directory. */
export class NotesFile {
  readonly #place: Place;
  readonly #path: string;
  readonly #supply: FileSupply;
  #exists = false;
  /**
   * The last queued write. The promise stays rejected after a failure: the failed write may have
   * torn one copy, and a later write could tear the other copy.
   */
  #latest: Promise<void> = Promise.resolve();

  constructor(place: Place, supply: FileSupply) {
    this.#supply = supply;
    this.#place = place;
    this.#path = join(place.directory, notesFileName);
  }

  /**
   * Returns the notes, or undefined if there are none.
   *
   * Also writes both copies again. A crash may have left one copy torn or unsynced, and a second
   * crash during the next write would then destroy the only good copy.
   */
  async read(names: readonly string[]): Promise<string | undefined> {
    const notes = await readNotes(this.#place, names);
    if (notes === undefined) return undefined;
    this.#exists = true;
    await this.write(notes);
    return notes;
  }

  /** Writes in call order; resolves when the notes are durable. */
  async write(notes: string): Promise<void> {
    const bytes = encode(notes);
    const textBytes = bytes.length - headerBytes;
    if (textBytes > maxNotesBytes) {
      throw writeRefused(`notes of ${textBytes} bytes, the limit is ${maxNotesBytes}`);
    }
    this.#latest = this.#latest.then(() =>
      this.#exists ? this.#replace(bytes) : this.#create(bytes),
    );
    return this.#latest;
  }

  /** Resolves when no write is in progress. */
  settled(): Promise<void> {
    return this.#latest.catch(() => undefined);
  }

  async #replace(bytes: Uint8Array): Promise<void> {
    const path = this.#path;
    const failed = failedTo({ action: "write", path });
    for (const position of [0, copyBytes]) {
      await overwrite(this.#place.fileSystem, { path, position, bytes }).catch(failed);
    }
  }

  async #create(bytes: Uint8Array): Promise<void> {
    const path = this.#path;
    const copy = Buffer.concat([bytes], copyBytes);
    const failed = (cause: unknown) =>
      Promise.reject(creationFailed({ action: "write", path, cause }));
    await this.#supply.provide({
      path,
      create: () => createFile(this.#place.fileSystem, path, [copy, copy]).catch(failed),
    });
    this.#exists = true;
  }
}

/** Returns the notes of a directory, or undefined if there are none. Changes nothing. */
export async function readNotes(
  { fileSystem, directory }: Place,
  names: readonly string[],
): Promise<string | undefined> {
  if (!names.includes(notesFileName)) return undefined;
  const path = join(directory, notesFileName);
  const bytes = await readFile(fileSystem, path);
  const [first, second] = [0, copyBytes].map((at) =>
    decode(bytes.subarray(at, at + copyBytes), path),
  );
  const notes = first ?? second;
  if (notes !== undefined) return notes;
  const expected = "notes with their checksum";
  throw logCorrupt({ file: path, offset: 0, expected, found: "two damaged copies" });
}

function encode(notes: string): Uint8Array {
  const text = new TextEncoder().encode(notes);
  const bytes = new Uint8Array(headerBytes + text.length);
  const view = viewOf(bytes);
  bytes.set(magic);
  view.setUint32(8, NOTES_VERSION, true);
  view.setUint32(12, text.length, true);
  bytes.set(text, headerBytes);
  view.setUint32(checksumAt, checksumOf(bytes), true);
  return bytes;
}

/** Returns the notes in one copy, or undefined if the copy is torn or damaged. */
function decode(copy: Uint8Array, path: string): string | undefined {
  if (copy.length < headerBytes || !beginsWith(copy, magic)) return undefined;
  const view = viewOf(copy);
  const bytes = copy.subarray(0, headerBytes + view.getUint32(12, true));
  if (view.getUint32(checksumAt, true) !== checksumOf(bytes)) return undefined;
  const version = view.getUint32(8, true);
  if (version > NOTES_VERSION) {
    throw formatUnsupported({ file: path, version, supported: NOTES_VERSION });
  }
  return new TextDecoder().decode(bytes.subarray(headerBytes));
}

/** Returns the checksum of a copy. It covers all bytes except the checksum's own field. */
function checksumOf(bytes: Uint8Array): number {
  return crc32(bytes.subarray(headerBytes), crc32(bytes.subarray(0, checksumAt)));
}
