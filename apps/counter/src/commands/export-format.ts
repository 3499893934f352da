// Writes and reads the lines of an export. Users store these files, so every later release must be
// able to read them. See docs/reference/export-format.md.

import { parseJsonOrString } from "@quorate/cli";
import { messageOf, QuorateError } from "@quorate/contracts";
import type { JsonValue } from "@quorate/server/http";
import * as v from "valibot";
import { fields, json, recordName, safeInteger, timeToLive } from "../state/inputs.ts";
import { MAX_JSON_BYTES } from "./value-source.ts";

export type Table = "counters" | "registers";

/** The input for `counters.set` or `registers.set`. */
export type ImportedRecord =
  | { readonly name: string; readonly value: number; readonly ttlMs: number | undefined }
  | { readonly key: string; readonly value: JsonValue; readonly ttlMs: number | undefined };

/** What a query returns for a counter or register. */
export type ExportedRecord = { readonly value: JsonValue; readonly remainingMs?: number };

const FORMAT_HINT =
  'Each line must be one JSON object in UTF-8, such as {"name":"hits","value":1} for a counter ' +
  'or {"key":"mode","value":"on"} for a register.';

// Tools such as jq turn a missing field into null.
const ttl = timeToLive("").wrapped;
const lifetime = { remainingMs: v.nullish(ttl), ttlMs: v.nullish(ttl) };
const counterLine = fields({ name: recordName, value: safeInteger, ...lifetime });
const registerLine = fields({
  key: recordName,
  value: json,
  ...lifetime,
  revision: v.optional(v.unknown()),
});

/** It drops a byte order mark from any line, so files that have one can be concatenated. */
const decoder = new TextDecoder("utf-8", { fatal: true });

export function lineOf(table: Table, key: string, { value, remainingMs }: ExportedRecord): object {
  return table === "counters" ? { name: key, value, remainingMs } : { key, value, remainingMs };
}

/** Throws a `QuorateError` if the line isn't a record that the service could store. */
export function parseLine(bytes: Uint8Array): ImportedRecord | "blank" | "expired" {
  if (bytes.length > MAX_JSON_BYTES) throw invalidLine(`it's longer than ${MAX_JSON_BYTES} bytes`);
  const text = decode(bytes);
  if (text.trim() === "") return "blank";
  const line = parseObject(text);
  if ("remainingMs" in line && line.remainingMs === 0) return "expired";
  const parsed = v.safeParse("name" in line ? counterLine : registerLine, line);
  if (!parsed.success) {
    const problems = parsed.issues.map((issue) => `"${v.getDotPath(issue)}": ${issue.message}`);
    throw invalidLine(problems.join("; "));
  }
  const { output } = parsed;
  if (!isWellFormed(line)) throw invalidLine("it has a lone surrogate, which UTF-8 can't encode");
  // `register list` prints both fields, and its `ttlMs` is the TTL that the register started with.
  const ttlMs = output.remainingMs ?? output.ttlMs ?? undefined;
  if ("name" in output) return { name: output.name, value: output.value, ttlMs };
  return { key: output.key, value: output.value, ttlMs };
}

/** Describes a number of records, for progress and error messages. */
export function describeCounts({ counters, registers }: Readonly<Record<Table, number>>): string {
  return `${countOf(counters, "counter")} and ${countOf(registers, "register")}`;
}

export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

function decode(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw invalidLine("it isn't UTF-8 text", "Save the file with the UTF-8 encoding.");
  }
}

function parseObject(text: string): object {
  let line: JsonValue;
  try {
    line = parseJsonOrString(text);
  } catch (error) {
    throw invalidLine(messageOf(error));
  }
  if (typeof line !== "object" || line === null || Array.isArray(line)) {
    throw invalidLine("it isn't a JSON object");
  }
  if ("error" in line) {
    const hint = "The file is incomplete, so export the data again.";
    throw invalidLine("it's an error from the command that wrote the file", hint);
  }
  return line;
}

function isWellFormed(value: unknown): boolean {
  if (typeof value === "string") return value.isWellFormed();
  if (typeof value !== "object" || value === null) return true;
  if (Array.isArray(value)) return value.every(isWellFormed);
  return Object.keys(value).every(isWellFormed) && Object.values(value).every(isWellFormed);
}

function invalidLine(problem: string, hint = FORMAT_HINT): QuorateError {
  return new QuorateError({ code: "QUORATE_INPUT_INVALID", message: problem, hint });
}
