// A batch header is valid only at its own offset, in its own segment, in its own log.

import { expect, test } from "vitest";
import { viewOf } from "../src/bytes.ts";
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchKinds,
  encodeSegmentHeader,
  getBatchHeader,
  putBatchHeader,
} from "../src/log/format.ts";

const sizeBytes = 64 * 1024;
const logId = new Uint8Array(16).fill(7);
const { seed } = encodeSegmentHeader({ version: 1, segmentId: 3, sizeBytes, logId });
const header: BatchHeader = {
  kind: batchKinds.write,
  recordCount: 0,
  bodyBytes: 0,
  segmentId: 3,
  offset: 100,
  previousCrc: 1,
  sequence: 2 ** 40,
  durableSequence: 2 ** 40 - 1,
};

function encoded(
  at: number,
  what: BatchHeader = header,
): { bytes: Uint8Array; view: DataView; at: number } {
  const bytes = new Uint8Array(at + BATCH_HEADER_BYTES);
  const place = { bytes, view: viewOf(bytes), at };
  putBatchHeader(place, what, seed);
  return place;
}

test("a batch header in its place is read as it was written", () => {
  expect(getBatchHeader(encoded(100), { segmentId: 3, seed })).toMatchObject({ header });
});

test("a batch header at another offset is rejected", () => {
  expect(getBatchHeader(encoded(200), { segmentId: 3, seed })).toEqual({
    problem: expect.stringMatching(/segment 3 .*offset 100$/),
  });
});

test("a batch header that names another segment is rejected", () => {
  const other = encoded(100, { ...header, segmentId: 4 });
  expect(getBatchHeader(other, { segmentId: 3, seed })).toEqual({
    problem: expect.stringMatching(/segment 4 .*offset 100$/),
  });
});

test("a batch header of another log is rejected", () => {
  const other = encodeSegmentHeader({
    version: 1,
    segmentId: 3,
    sizeBytes,
    logId: new Uint8Array(16).fill(8),
  });
  const problem = expect.stringMatching(/batch header .*checksum/);
  expect(getBatchHeader(encoded(100), { segmentId: 3, seed: other.seed })).toEqual({ problem });
});
