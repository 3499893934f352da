// The call with which a follower forwards a bundle of commands, and the leader's response.
//
//   request    the type (1 byte) and the term (float64), and then for each command:
//              its timeout in ms (float64), its length (uint32), and its bytes
//   response   a JSON list with the index or the error of each command: see leader-response.ts

import { schema } from "@quorate/contracts/adapter-kit";
import type { ErrorData } from "@quorate/contracts/internal";
import type { Capacity } from "../loop/capacity.ts";
import { failureSchema } from "./leader-response.ts";

/** See `peer-calls.ts`. */
export const BUNDLE_CALL_TYPE = 0x85;
const HEADER_BYTES = 9;
const COMMAND_HEADER_BYTES = 12;
/** The leader begins with one bundle while the follower still sends the next. */
const MAX_BYTES = 64 * 1024;
const MAX_COMMANDS = 128;
/** The room for one error. A response must fit into a message even if every command fails. */
const OUTCOME_BYTES = 1024;

export type BundledCommand = { readonly timeoutMs: number; readonly data: Uint8Array };
export type BundleRequest = { readonly term: number; readonly commands: readonly BundledCommand[] };
/** The index at which the leader has committed a command, or the error of that command. */
export type CommandOutcome = number | ErrorData;

/** Returns the bytes that a command adds to a request. */
export function bundledSize(data: Uint8Array): number {
  return COMMAND_HEADER_BYTES + data.byteLength;
}

/** Cuts a list of commands into bundles, in order. A large command forms a bundle of its own. */
export function* cutIntoBundles<Command extends { readonly data: Uint8Array }>(
  commands: readonly Command[],
  { commandBytes }: Pick<Capacity, "commandBytes">,
): Generator<Command[]> {
  const maxBytes = Math.min(MAX_BYTES, commandBytes);
  const maxCommands = Math.min(MAX_COMMANDS, Math.floor(commandBytes / OUTCOME_BYTES));
  let bundle: Command[] = [];
  let sizeBytes = 0;
  for (const command of commands) {
    const fits = bundle.length < maxCommands && sizeBytes + bundledSize(command.data) <= maxBytes;
    if (!fits && bundle.length > 0) {
      yield bundle;
      bundle = [];
      sizeBytes = 0;
    }
    bundle.push(command);
    sizeBytes += bundledSize(command.data);
  }
  if (bundle.length > 0) yield bundle;
}

export function encodeBundle({ term, commands }: BundleRequest): Uint8Array {
  const sizeBytes = commands.reduce((sum, { data }) => sum + bundledSize(data), HEADER_BYTES);
  const bytes = new Uint8Array(sizeBytes);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, BUNDLE_CALL_TYPE);
  view.setFloat64(1, term);
  let offset = HEADER_BYTES;
  for (const { timeoutMs, data } of commands) {
    view.setFloat64(offset, timeoutMs);
    view.setUint32(offset + 8, data.byteLength);
    bytes.set(data, offset + COMMAND_HEADER_BYTES);
    offset += bundledSize(data);
  }
  return bytes;
}

/** Returns undefined unless all bytes are a valid request. The commands are views of `bytes`. */
export function decodeBundle(bytes: Uint8Array): BundleRequest | undefined {
  if (bytes[0] !== BUNDLE_CALL_TYPE || bytes.byteLength <= HEADER_BYTES) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const commands: BundledCommand[] = [];
  let offset = HEADER_BYTES;
  while (offset + COMMAND_HEADER_BYTES <= bytes.byteLength && commands.length < MAX_COMMANDS) {
    const timeoutMs = view.getFloat64(offset);
    if (Number.isNaN(timeoutMs) || timeoutMs < 0) return undefined;
    const start = offset + COMMAND_HEADER_BYTES;
    offset = start + view.getUint32(offset + 8);
    commands.push({ timeoutMs, data: bytes.subarray(start, offset) });
  }
  return offset === bytes.byteLength ? { term: view.getFloat64(1), commands } : undefined;
}

/**
 * Accepts one outcome for each of `count` commands. Their indexes must rise from `afterIndex` on:
 * with an old or a repeated index, a caller would get the result of another command.
 */
export function outcomesSchema(count: number, afterIndex: number): schema.Schema {
  return schema.is("the outcomes of a bundle", (outcomes) => {
    if (!Array.isArray(outcomes) || outcomes.length !== count) return false;
    let lastIndex = afterIndex;
    for (const outcome of outcomes) {
      if (Number.isSafeInteger(outcome) && outcome > lastIndex) lastIndex = outcome;
      else if (failureSchema(outcome, "") !== undefined) return false;
    }
    return true;
  });
}
