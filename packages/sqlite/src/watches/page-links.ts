// Parses a b-tree page to find the other pages it points to. See sections 1.6 and 1.7 of SQLite's
// "Database File Format".

import { PAGE_BYTES } from "../pages/page.ts";

/**
 * A pointer to a page. Overflow pages can't be identified by their first byte, so the link records
 * what kind of page the parent says it is.
 */
export type Link = { readonly pageNumber: number; readonly isOverflow: boolean };

const INTERIOR_OF_INDEX = 2;
const INTERIOR_OF_TABLE = 5;
const LEAF_OF_TABLE = 13;
const POINTER_BYTES = 4;

/**
 * Returns the number of usable bytes per page. This can be less than the page size, because an
 * imported file may reserve space at the end of each page.
 */
export function usableBytesOf(firstPage: Buffer): number {
  return PAGE_BYTES - firstPage.readUInt8(20);
}

/** Returns a link to the next page in an overflow chain, if there is one. */
export function linksOfOverflowPage(page: Buffer): Link[] {
  const pageNumber = page.readUInt32BE(0);
  return pageNumber === 0 ? [] : [{ pageNumber, isOverflow: true }];
}

/**
 * Returns links to a b-tree page's children and to each cell's first overflow page. Doesn't support
 * page 1.
 */
export function linksOfTreePage(page: Buffer, usableBytes: number): Link[] {
  const type = page.readUInt8(0);
  const isInterior = type === INTERIOR_OF_INDEX || type === INTERIOR_OF_TABLE;
  const headerBytes = isInterior ? 12 : 8;
  const cellCount = page.readUInt16BE(3);
  const links: Link[] = [];
  if (isInterior) links.push({ pageNumber: page.readUInt32BE(8), isOverflow: false });
  for (let position = 0; position < cellCount; position += 1) {
    const cell = page.readUInt16BE(headerBytes + 2 * position);
    if (isInterior) links.push({ pageNumber: page.readUInt32BE(cell), isOverflow: false });
    if (type === INTERIOR_OF_TABLE) continue;
    const pageNumber = overflowPageOf(page, isInterior ? cell + POINTER_BYTES : cell, usableBytes);
    if (pageNumber !== undefined) links.push({ pageNumber, isOverflow: true });
  }
  return links;
}

/**
 * Returns a cell's first overflow page, if it has one. `start` is the offset of the cell's payload
 * size field.
 */
function overflowPageOf(page: Buffer, start: number, usableBytes: number): number | undefined {
  const hasRowid = page.readUInt8(0) === LEAF_OF_TABLE;
  const payloadBytes = varintAt(page, start);
  const maxLocal = hasRowid ? usableBytes - 35 : Math.floor(((usableBytes - 12) * 64) / 255) - 23;
  if (payloadBytes <= maxLocal) return undefined;
  const minLocal = Math.floor(((usableBytes - 12) * 32) / 255) - 23;
  const remainder = minLocal + ((payloadBytes - minLocal) % (usableBytes - POINTER_BYTES));
  const localBytes = remainder <= maxLocal ? remainder : minLocal;
  const afterSize = endOfVarint(page, start);
  const payloadStart = hasRowid ? endOfVarint(page, afterSize) : afterSize;
  return page.readUInt32BE(payloadStart + localBytes);
}

/** Reads a varint, whose value must be less than 2^53. */
function varintAt(page: Buffer, start: number): number {
  const end = endOfVarint(page, start);
  let value = 0;
  for (let at = start; at < end; at += 1) value = value * 128 + (page.readUInt8(at) & 0x7f);
  return value;
}

/**
 * Returns the offset just past a varint. The high bit is a continuation flag in every byte except
 * the ninth.
 */
function endOfVarint(page: Buffer, start: number): number {
  let last = start;
  while (last < start + 8 && page.readUInt8(last) >= 0x80) last += 1;
  return last + 1;
}
