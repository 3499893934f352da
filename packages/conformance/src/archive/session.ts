// The setup of the suite for archives, and the fixture of one law.

import type { Archive, ArchiveListOptions } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import type { KillSetup } from "../child/protocol.ts";
import type { Suite } from "../harness.ts";

/** The setup for the archive suite. `Location` identifies the objects, for example by a prefix. */
export type ArchiveConformance<Location> = KillSetup & {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Returns an empty place for one test, such as a new directory or prefix. */
  readonly newLocation: () => Location | Promise<Location>;
  /** Returns an archive at that place. A test may open one place several times. */
  readonly open: (location: Location) => Archive;
  /** Returns an archive that rejects every call, for example because of wrong credentials. */
  readonly openDenied?: () => Archive;
  /** Returns an archive whose server does not run. */
  readonly openUnreachable?: () => Archive;
  /** The size of the largest object. Choose more than two parts of an upload. Default: 1 MiB. */
  readonly largeBytes?: number;
  /** The length of the longest listing. Choose more than one page. Default: 1003. */
  readonly manyObjects?: number;
};

/** Two archives at the same place, as two nodes have them. */
export type ArchiveSession = { readonly archive: Archive; readonly other: Archive };

export type ArchiveSuite = Suite<
  Omit<ArchiveConformance<unknown>, "newLocation" | "open">,
  ArchiveSession
>;

/** A prime, so that no chunk ends where a part or a buffer of the adapter ends. */
const CHUNK_BYTES = 65_521;

/** Returns bytes without a short period, so that a test notices exchanged parts. */
export function contentOf(sizeBytes: number): Uint8Array {
  const bytes = new Uint8Array(sizeBytes);
  for (let at = 0; at < sizeBytes; at += 1) bytes[at] = Math.imul(at + 1, 0x9e3779b1) >>> 24;
  return bytes;
}

/** Yields the content, and awaits `beforeEnd` while the last byte is still missing. */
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

/** Keeps all chunks until the end, which reveals an adapter that reuses its buffer. */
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
