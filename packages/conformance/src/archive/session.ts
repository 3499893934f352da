// Options, fixtures and helpers for the archive suite.

import type { Archive, ArchiveListOptions } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import type { KillSetup } from "../child/protocol.ts";
import type { Suite } from "../harness.ts";

/**
 * Options for `archiveConformance`. `Location` identifies where objects are stored, such as a key
 * prefix.
 */
export type ArchiveConformance<Location> = KillSetup & {
  /** The name shown in test titles. */
  readonly name: string;
  /** Returns an empty location for a single test, such as a new directory or key prefix. */
  readonly newLocation: () => Location | Promise<Location>;
  /** Opens an archive at the given location. A test may open the same location more than once. */
  readonly open: (location: Location) => Archive;
  /**
   * Returns an archive that denies access on every call, for example because its credentials are
   * wrong.
   */
  readonly openDenied?: () => Archive;
  /** Returns an archive whose server is down. */
  readonly openUnreachable?: () => Archive;
  /**
   * The size of the largest test object. If your adapter uses multipart uploads, make this larger
   * than two parts. Defaults to 1 MiB.
   */
  readonly largeBytes?: number;
  /**
   * The number of objects in the longest listing. If your adapter paginates, make this more than
   * one page. Defaults to 1003.
   */
  readonly manyObjects?: number;
};

/** Two archive instances that share a location, simulating two nodes in the same cluster. */
export type ArchiveSession = { readonly archive: Archive; readonly other: Archive };

export type ArchiveSuite = Suite<
  Omit<ArchiveConformance<unknown>, "newLocation" | "open">,
  ArchiveSession
>;

/**
 * The chunk size is prime so that chunk boundaries don't line up with the adapter's upload parts or
 * buffers.
 */
const CHUNK_BYTES = 65_521;

/**
 * Generates deterministic data with no short repeating pattern, so that tests can detect reordered
 * upload parts.
 */
export function contentOf(sizeBytes: number): Uint8Array {
  const bytes = new Uint8Array(sizeBytes);
  for (let at = 0; at < sizeBytes; at += 1) bytes[at] = Math.imul(at + 1, 0x9e3779b1) >>> 24;
  return bytes;
}

/** Yields `content` in chunks, pausing to await `beforeEnd` just before the final byte. */
export async function* chunksOf(
  content: Uint8Array,
  beforeEnd?: () => unknown,
): AsyncIterable<Uint8Array> {
  const start = content.subarray(0, -1);
  for (let at = 0; at < start.length; at += CHUNK_BYTES) yield start.subarray(at, at + CHUNK_BYTES);
  await beforeEnd?.();
  yield content.subarray(-1);
}

export function put(
  archive: Archive,
  key: string,
  content: Uint8Array = contentOf(3),
): Promise<void> {
  return archive.put(key, chunksOf(content), { sizeBytes: content.length });
}

/**
 * Reads a whole object. The chunks aren't concatenated until the end, which catches adapters that
 * reuse a buffer between chunks.
 */
export async function read(archive: Archive, key: string): Promise<Uint8Array> {
  return concatBytes(await collect(archive.get(key)));
}

export async function keysOf(
  archive: Archive,
  folder: string = "",
  options?: ArchiveListOptions,
): Promise<string[]> {
  const objects = await collect(archive.list(folder, options));
  return objects.map(({ key }) => key);
}

export async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
}

/** Returns a call to each of the archive's methods, paired with the method's name. */
export function callsOf(
  archive: Archive,
  key: string,
  signal?: AbortSignal,
): [string, () => Promise<unknown>][] {
  return Object.entries<() => Promise<unknown>>({
    put: async () => archive.put(key, chunksOf(contentOf(3)), { sizeBytes: 3, signal }),
    get: async () => collect(archive.get(key, { signal })),
    list: async () => collect(archive.list(`${key}-folder/`, { signal })),
    delete: async () => archive.delete(key, { signal }),
  });
}
