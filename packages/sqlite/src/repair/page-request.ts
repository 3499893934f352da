// The request that a node sends to a peer to fetch intact copies of pages.
//
//   request    type · page numbers (4 bytes each)
//   response   a record (see page-stream.ts) for each page that's intact on the peer

import { concatBytes } from "@quorate/contracts/adapter-kit";
import { callTypes } from "../call-types.ts";
import type { DatabaseNode } from "../calls/leader-link.ts";
import { checksumOf } from "../pages/page.ts";
import { decodeRecord, encodeRecord, type PageRecord, RECORD_BYTES } from "../pages/page-stream.ts";
import type { Corruption } from "./corruption.ts";

/**
 * Limits responses to about 512 KiB, so that they don't delay the Raft messages queued behind them.
 */
const MAX_PAGES = 128;
const NUMBER_BYTES = 4;
const TIMEOUT_MS = 2000;

/** Returns the maximum number of pages that fit in one response. */
export function pagesPerRequest(node: DatabaseNode): number {
  const fitting = Math.floor(node.raft.limits.maxCommandBytes / RECORD_BYTES);
  return Math.max(1, Math.min(MAX_PAGES, fitting));
}

/** Resolves with the peer's copies of the pages, or undefined if the peer doesn't respond. */
export async function askForPages(
  node: DatabaseNode,
  peer: string,
  pageNumbers: readonly number[],
): Promise<PageRecord[] | undefined> {
  const request = Buffer.alloc(1 + NUMBER_BYTES * pageNumbers.length);
  request.writeUInt8(callTypes.databasePages);
  for (const [at, pageNumber] of pageNumbers.entries()) {
    request.writeUInt32LE(pageNumber, 1 + NUMBER_BYTES * at);
  }
  const asked = node.raft.peerCalls.call(peer, request, { timeoutMs: TIMEOUT_MS });
  const response = await asked.catch(() => undefined);
  if (response === undefined) return undefined;
  const length = Math.floor(response.length / RECORD_BYTES);
  const recordAt = (at: number) => decodeRecord(response.subarray(at * RECORD_BYTES));
  return Array.from({ length }, (_, at) => recordAt(at)).filter(
    (copy) => pageNumbers.includes(copy.pageNumber) && checksumOf(copy.page) === copy.checksum,
  );
}

/**
 * Builds the response to a peer's page request. If one of the pages turns out to be corrupted here
 * too, this node starts its own repair.
 */
export function servePages(corruption: Corruption, request: Uint8Array): Uint8Array {
  const numbers = Buffer.from(request.subarray(1, 1 + NUMBER_BYTES * MAX_PAGES));
  const records: Uint8Array[] = [];
  for (let at = 0; at + NUMBER_BYTES <= numbers.length; at += NUMBER_BYTES) {
    const pageNumber = numbers.readUInt32LE(at);
    const intact = pageNumber === 0 ? undefined : corruption.check(pageNumber);
    if (intact !== undefined) records.push(encodeRecord(intact));
  }
  return concatBytes(records);
}
