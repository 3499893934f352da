// Reads and writes `metadata.bin`, which holds the metadata a node stores alongside its log.
//
// The file contains two identical copies, which are overwritten one at a time so that a crash can
// tear at most one of them. Only the first write needs free disk space.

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

/** Reads and writes the metadata file. The caller must hold the directory lock. */
export class MetadataFile {
  readonly #place: Place;
  readonly #file: KeptFile;
  readonly #supply: FileSupply;
  #exists = false;
  /**
   * The most recently queued write. After a failure this promise stays rejected, because the failed
   * write may have torn one copy and a later write could tear the other.
   */
  #latest: Promise<void> = Promise.resolve();

  constructor(place: Place, supply: FileSupply) {
    this.#supply = supply;
    this.#place = place;
    this.#file = new KeptFile(place.fileSystem, join(place.directory, metadataFileName));
  }

  /**
   * Returns the stored metadata, or undefined if there isn't any.
   *
   * This also rewrites both copies. If a crash left one copy torn or unflushed, a second crash
   * during the next write could otherwise destroy the only good one.
   */
  async read(names: readonly string[]): Promise<string | undefined> {
    const metadata = await readMetadata(this.#place, names);
    if (metadata === undefined) return undefined;
    this.#exists = true;
    await this.write(metadata);
    return metadata;
  }

  /** Resolves once the metadata is durable. Concurrent writes are applied in call order. */
  async write(metadata: string): Promise<void> {
    const bytes = encode(metadata);
    const textBytes = bytes.length - headerBytes;
    if (textBytes > maxMetadataBytes) {
      throw writeRejected(`metadata is ${textBytes} bytes, but the limit is ${maxMetadataBytes}`);
    }
    this.#latest = this.#latest.then(() =>
      this.#exists ? this.#replace(bytes) : this.#create(bytes),
    );
    return this.#latest;
  }

  /** Waits for in-flight writes and closes the file. Never rejects. */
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

/** Reads the metadata without modifying the file. Returns undefined if there isn't any. */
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
  const expected = "metadata with a valid checksum";
  throw logCorrupt({ file: path, offset: 0, expected, found: "two corrupt copies" });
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

/** Decodes one copy of the metadata. Returns undefined if that copy is torn or corrupt. */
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

/** Computes the checksum of one copy, covering everything except the checksum field itself. */
function checksumOf(bytes: Uint8Array): number {
  return crc32(bytes.subarray(headerBytes), crc32(bytes.subarray(0, checksumAt)));
}
