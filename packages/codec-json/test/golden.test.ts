// Detects changes to the format that would break a rolling upgrade. golden.txt holds a recording of
// every sample message that any release has written, so only ever append to it.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sampleEnvelopes } from "@quorate/conformance";
import { expect, test } from "vitest";
import { jsonCodec } from "../src/index.ts";

const codec = jsonCodec();
const recordings = readFileSync(join(import.meta.dirname, "golden.txt"), "utf8")
  .trimEnd()
  .split("\n");

function toBase64(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value;
}

test("every recording still decodes to the fields that it was written with", () => {
  const decoded = recordings.map((line) => ({ v: 1, ...codec.decode(Buffer.from(line)) }));
  expect(JSON.parse(JSON.stringify(decoded, toBase64))).toEqual(
    recordings.map((line) => JSON.parse(line)),
  );
});

test("every message that the codec writes has been recorded", () => {
  const written = sampleEnvelopes().map((one) => Buffer.from(codec.encode(one)).toString());
  const missing = written.filter((line) => !recordings.includes(line));
  expect(missing.join("\n"), "append these lines to golden.txt").toBe("");
});
