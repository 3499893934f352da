// Wraps msgpackr, which isn't used anywhere else. We ship it in `bundleDependencies` because
// letting the package manager install it would cause two problems:
//
// - Its optional native addon has an install script, so `pnpm add` would fail until the user
//   approved or denied that script.
// - All msgpackr instances share the same extensions and buffer. If the application called
//   `addExtension` for `Uint8Array`, it would change how our messages are encoded, and calling
//   `useBuffer` would make us write into the application's memory.

import type * as Msgpackr from "msgpackr";
// Use the entry point that doesn't call `new Function` or load the native addon.
// @ts-expect-error msgpackr declares types only for its main entry point, which has the same API.
import withoutEval from "msgpackr/index-no-eval";

const { Packr, RESERVE_START_SPACE, RESET_BUFFER_MODE }: typeof Msgpackr = withoutEval;
// Disable `useToJSON`, or an application that defines `Uint8Array.prototype.toJSON` would change
// how entries are encoded.
const packr = new Packr({ useRecords: false, useToJSON: false });

/**
 * Encodes a value as MessagePack, reserving `prefixBytes` bytes at the start for the caller to fill
 * in. The result is only valid until the next call, which reuses the buffer.
 */
export function pack(value: unknown, prefixBytes: number): Uint8Array {
  return packr.pack(value, RESET_BUFFER_MODE | RESERVE_START_SPACE | prefixBytes);
}

/**
 * Decodes input that has already passed `checkPlainValue`. As a side effect, msgpackr adds a
 * `dataView` property to `bytes`.
 */
export function unpack(bytes: Uint8Array): unknown {
  return packr.unpack(bytes);
}
