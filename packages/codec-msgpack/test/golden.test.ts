// Detects changes to the format that would break a rolling upgrade. golden.txt holds a recording of
// every sample message that any release has written, and the same line of golden-fields.txt holds
// that message's fields. Only ever append to these files.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sampleEnvelopes } from "@quorate/conformance";
import type { Envelope } from "@quorate/contracts";
import { expect, test } from "vitest";
import { msgpackCodec } from "../src/index.ts";

const codec = msgpackCodec();
const recordings = linesOf("golden.txt");

function linesOf(name: string): readonly string[] {
  return readFileSync(join(import.meta.dirname, name), "utf8")
    .trimEnd()
    .split("\n");
}

function recordingOf(envelope: Envelope): string {
  return `${envelope.message.type} ${Buffer.from(codec.encode(envelope)).toString("hex")}`;
}

function fieldsOf(envelope: Envelope): string {
  return JSON.stringify({ v: codec.version, ...envelope }, (_key, value) =>
    value instanceof Uint8Array ? Buffer.from(value).toString("base64") : value,
  );
}

test("every recording still decodes to the fields that it was written with", () => {
  const decoded = recordings.map((line) =>
    codec.decode(Buffer.from(line.replace(/^\w+ /, ""), "hex")),
  );
  expect(decoded.map((envelope) => JSON.parse(fieldsOf(envelope)))).toEqual(
    linesOf("golden-fields.txt").map((line) => JSON.parse(line)),
  );
});

test("every message that the codec writes has been recorded", () => {
  const missing = sampleEnvelopes().filter((one) => !recordings.includes(recordingOf(one)));
  const lines = [...missing.map(recordingOf), ...missing.map(fieldsOf)];
  expect(lines.join("\n"), "append these lines to golden.txt and golden-fields.txt").toBe("");
});
