// The file `metadata.bin`, which holds the metadata that a node keeps beside its log.
//
// The file has two equal copies, which are overwritten one after the other. A crash tears at most
// one copy, and only the first write needs disk space.

import { join } from "node:path";
import { crc32 } from "node:zlib";
import { maxMetadataBytes } from "@quorate/contracts";
import {
  creationFailed,
  formatUnsupported,
  logCorrupt,
  writeRejected,
} from "@quorate/contracts/adapter-kit";
import type { FileSupply } from "./file-supply.ts";
import { createFile, failedTo, type Place, readFile } from "../disk/file-system.ts";
import { KeptFile } from "../disk/kept-file.ts";
import { beginsWith, viewOf } from "../bytes.ts";

const metadataFileName = "metadata.bin";
const METADATA_VERSION = 1;
const magic = Buffer.from("QUONOTE\n");
const headerBytes = 20;
const checksumAt = 16;
const copyBytes = 64 * 1024;

/** Reads and writes the metadata of a locked directory. */
export class MetadataFile {
  readonly #place: Place;
  readonly #file: KeptFile;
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
    this.#file = new KeptFile(place.fileSystem, join(place.directory, metadataFileName));
  }

  /**
   * Returns the metadata, or undefined if there is none.
   *
   * Also writes both copies again. A crash may have left one copy torn or unsynced, and a second
   * crash during the next write would then destroy the only good copy.
   */
  async read(names: readonly string[]): Promise<string | undefined> {
    const metadata = await readMetadata(this.#place, names);
    if (metadata === undefined) return undefined;
    this.#exists = true;
    await this.write(metadata);
    return metadata;
  }

  /** Writes in call order; resolves when the metadata is durable. */
  async write(metadata: string): Promise<void> {
    const bytes = encode(metadata);
    const textBytes = bytes.length - headerBytes;
    if (textBytes > maxMetadataBytes) {
      throw writeRejected(`metadata of ${textBytes} bytes, the limit is ${maxMetadataBytes}`);
    }
    this.#latest = this.#latest.then(() =>
      this.#exists ? this.#replace(bytes) : this.#create(bytes),
    );
    return this.#latest;
  }

  /** Waits for the writes in progress. Never rejects. */
  async close(): Promise<void> {
    await this.#latest.catch(() => undefined);
    await this.#file.close();
  }

  async #replace(bytes: Uint8Array): Promise<void> {
    const { path } = this.#file;
    const failed = failedTo({ action: "write", path });
    for (const position of [0, copyBytes]) {
      await this.#file.overwrite(bytes, position).catch(failed);
    }
  }

  async #create(bytes: Uint8Array): Promise<void> {
    const { path } = this.#file;
    const copy = Buffer.concat([bytes], copyBytes);
    const failed = (cause: unknown) =>
      Promise.reject(creationFailed({ action: "write", path, cause }));
    await this.#supply.provide({
      path,
      create: () => createFile(this.#place.fileSystem, path, [copy, copy]).catch(failed),
    });
    await this.#file.open();
    this.#exists = true;
  }
}

/** Returns the metadata of a directory, or undefined if there is none. Changes nothing. */
export async function readMetadata(
  { fileSystem, directory }: Place,
  names: readonly string[],
): Promise<string | undefined> {
  if (!names.includes(metadataFileName)) return undefined;
  const path = join(directory, metadataFileName);
  const bytes = await readFile(fileSystem, path);
  const [first, second] = [0, copyBytes].map((at) =>
    decode(bytes.subarray(at, at + copyBytes), path),
  );
  const metadata = first ?? second;
  if (metadata !== undefined) return metadata;
  const expected = "metadata with their checksum";
  throw logCorrupt({ file: path, offset: 0, expected, found: "two corrupted copies" });
}

function encode(metadata: string): Uint8Array {
  const text = new TextEncoder().encode(metadata);
  const bytes = new Uint8Array(headerBytes + text.length);
  const view = viewOf(bytes);
  bytes.set(magic);
  view.setUint32(8, METADATA_VERSION, true);
  view.setUint32(12, text.length, true);
  bytes.set(text, headerBytes);
  view.setUint32(checksumAt, checksumOf(bytes), true);
  return bytes;
}

/** Returns the metadata in one copy, or undefined if the copy is torn or corrupted. */
function decode(copy: Uint8Array, path: string): string | undefined {
  if (copy.length < headerBytes || !beginsWith(copy, magic)) return undefined;
  const view = viewOf(copy);
  const bytes = copy.subarray(0, headerBytes + view.getUint32(12, true));
  if (view.getUint32(checksumAt, true) !== checksumOf(bytes)) return undefined;
  const version = view.getUint32(8, true);
  if (version > METADATA_VERSION) {
    throw formatUnsupported({ file: path, version, supported: METADATA_VERSION });
  }
  return new TextDecoder().decode(bytes.subarray(headerBytes));
}

/** Returns the checksum of a copy. It covers all bytes except the checksum's own field. */
function checksumOf(bytes: Uint8Array): number {
  return crc32(bytes.subarray(headerBytes), crc32(bytes.subarray(0, checksumAt)));
}
