// Reads the value for `register set` from an argument, a file or standard input.

import { UsageError } from "@quorate/cli";
import { messageOf } from "@quorate/contracts";
import { describeFile, openFile } from "./input-file.ts";

type Flags = { readonly file?: string; readonly string?: true };

/** Nodes don't accept larger values. */
export const MAX_BYTES = 1024 * 1024;
/**
 * A value's JSON can be several times larger than its stored form, because of escapes. Stop reading
 * at this size, since a device or pipe might never reach EOF.
 */
export const MAX_JSON_BYTES = 8 * MAX_BYTES;
const SOURCES = "Pass either VALUE or `--file PATH`. Use `--file -` to read from standard input.";

/**
 * Resolves to the unparsed value. Rejects with a `UsageError` unless exactly one source was given.
 */
export async function readValue(argument: string | undefined, flags: Flags): Promise<string> {
  if (flags.file !== undefined) {
    if (argument !== undefined) {
      throw new UsageError("VALUE and `--file` can't be used together", SOURCES);
    }
    return await readText(flags.file, flags);
  }
  if (argument === undefined) throw new UsageError("missing VALUE", SOURCES);
  // Many tools treat `-` as standard input. If that's what the user meant, storing a literal dash
  // would silently discard their input.
  if (argument === "-" && !flags.string) {
    const hint =
      "Use `--file -` to read from standard input, or add `--string` to store a literal dash.";
    throw new UsageError('the value "-" is ambiguous', hint);
  }
  return argument;
}

async function readText(file: string, flags: Flags): Promise<string> {
  const source = describeFile(file);
  const bytes = await readBytes(file).catch((error: unknown) => {
    throw new UsageError(
      `can't read ${source}: ${messageOf(error)}`,
      "Check the path passed to `--file`.",
    );
  });
  if (bytes === undefined || (bytes.length > MAX_BYTES && !isJson(bytes, flags))) {
    const hint = "Split the value across several registers.";
    throw new UsageError(`${source} exceeds the limit of ${MAX_BYTES} bytes`, hint);
  }
  // Reject empty input by default, so that a failed command earlier in a pipeline doesn't wipe the
  // register.
  if (bytes.length === 0 && !flags.string) {
    throw new UsageError(`${source} is empty`, "Add `--string` to store an empty string.");
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new UsageError(
      `${source} isn't valid UTF-8`,
      "Encode binary data first, for example as base64.",
    );
  }
}

/** Returns true if the input will be parsed as a JSON object, array or string. */
function isJson(bytes: Buffer, flags: Flags): boolean {
  return !flags.string && /^\s*[{["]/.test(bytes.toString());
}

/** Resolves to undefined if the input is larger than `MAX_JSON_BYTES`. */
async function readBytes(file: string): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of openFile(file)) {
    chunks.push(chunk);
    sizeBytes += chunk.length;
    if (sizeBytes > MAX_JSON_BYTES) return undefined;
  }
  return Buffer.concat(chunks);
}
