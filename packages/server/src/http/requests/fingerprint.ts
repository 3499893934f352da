// Hashes an HTTP request, so that the leader can tell a retry from a different request with the
// same idempotency key. The hashes are stored, so see docs/reference/state-format.md before
// changing them.

import { hash } from "node:crypto";
import type { Context } from "hono";
import { scopeOf } from "../context.ts";
import type { Fingerprint } from "../keyed-calls.ts";
import { peekBytes } from "./body.ts";
import { sharedParameters } from "./parameters.ts";

/** The maximum number of hex digits that fit in a safe integer. */
const DIGITS = 13;
/** These only say how to serve a request, so a retry may change them. */
const readOptions = Object.keys(sharedParameters.read.query ?? {});
const formType = /^(?:multipart\/form-data|application\/x-www-form-urlencoded)/i;
const decoder = new TextDecoder("utf-8", { fatal: true });

/** Never rejects. If the body isn't available, `bodyHash` is left out. */
export async function fingerprintOf(c: Context): Promise<Fingerprint> {
  const targetHash = hashOf(`${c.req.method} ${c.req.path}?${queryOf(c)}`);
  if (scopeOf(c).isBodyInCall) return { targetHash };
  const body = await comparableBodyOf(c).catch(() => undefined);
  return { targetHash, bodyHash: body === undefined ? undefined : hashOf(body) };
}

function queryOf(c: Context): string {
  if (!c.req.url.includes("?")) return "";
  const { searchParams } = new URL(c.req.url);
  for (const name of readOptions) searchParams.delete(name);
  searchParams.sort();
  return searchParams.toString();
}

/** Removes the differences that arise when a client serializes the same JSON or form again. */
async function comparableBodyOf(c: Context): Promise<string | Uint8Array | undefined> {
  const bytes = await peekBytes(c);
  if (bytes === undefined || bytes.length === 0) return bytes;
  const type = c.req.header("content-type") ?? "";
  try {
    // `curl -d` labels JSON as a form, so try JSON first.
    return JSON.stringify(JSON.parse(decoder.decode(bytes)), withSortedProperties);
  } catch {
    return formType.test(type) ? await comparableForm(bytes, type) : bytes;
  }
}

function withSortedProperties(_name: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(byName));
}

async function comparableForm(bytes: Uint8Array, type: string): Promise<string> {
  const headers = { "content-type": type };
  const form = await new Response(new Uint8Array(bytes), { headers }).formData();
  const fields = [...form].toSorted(byName).map(async ([name, value]) => {
    if (typeof value === "string") return [name, value];
    return [name, value.name, hashOf(await value.bytes())];
  });
  return JSON.stringify(await Promise.all(fields));
}

function byName([one]: [string, unknown], [other]: [string, unknown]): number {
  return Number(one > other) - Number(one < other);
}

function hashOf(data: string | Uint8Array): number {
  return Number.parseInt(hash("sha256", data, "hex").slice(0, DIGITS), 16);
}
