// Encodes and decodes segment bodies. Each entry is laid out as:
//
//   term (float64) · kind (8 bits) · length (32 bits) · data

import type { Archive, Entry } from "@quorate/contracts";
import { entryKinds } from "@quorate/contracts/adapter-kit";
import type { Listed } from "./keys.ts";
import { corruptObject, joinChunks, readBody } from "./object.ts";

const KIND_OFFSET = 8;
const LENGTH_OFFSET = 9;
const DATA_OFFSET = 13;

export function encodeSegment(entries: readonly Entry[]): Uint8Array {
  const sizeBytes = entries.reduce((sum, { data }) => sum + DATA_OFFSET + data.length, 0);
  const body = new Uint8Array(sizeBytes);
  const view = new DataView(body.buffer);
  let offset = 0;
  for (const { term, kind, data } of entries) {
    view.setFloat64(offset, term);
    view.setUint8(offset + KIND_OFFSET, entryKinds.indexOf(kind));
    view.setUint32(offset + LENGTH_OFFSET, data.length);
    body.set(data, offset + DATA_OFFSET);
    offset += DATA_OFFSET + data.length;
  }
  return body;
}

/**
 * Downloads and decodes a segment. Rejects with `QUORATE_ARCHIVE_FAILED/corrupt` if the entries
 * don't match the range in its key.
 */
export async function readSegment(archive: Archive, segment: Listed): Promise<readonly Entry[]> {
  const { key, firstIndex, index } = segment;
  const body = await joinChunks(readBody(archive, key));
  const view = new DataView(body.buffer);
  const entries: Entry[] = [];
  let offset = 0;
  while (offset + DATA_OFFSET <= body.length) {
    const term = view.getFloat64(offset);
    const kind = entryKinds[view.getUint8(offset + KIND_OFFSET)];
    if (kind === undefined) break;
    const end = offset + DATA_OFFSET + view.getUint32(offset + LENGTH_OFFSET);
    const data = body.subarray(offset + DATA_OFFSET, end);
    entries.push({ index: firstIndex + entries.length, term, kind, data });
    offset = end;
  }
  if (offset === body.length && entries.at(-1)?.index === index) return entries;
  throw corruptObject(
    archive,
    key,
    `it should contain entries ${firstIndex} to ${index}, but doesn't`,
  );
}

export function isSameEntry(one: Entry, other: Entry): boolean {
  if (one.term !== other.term || one.data.length !== other.data.length) return false;
  return one.data.every((byte, position) => byte === other.data[position]);
}
