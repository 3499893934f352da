// The only file that uses msgpackr. The package lists it in `bundleDependencies`, because a copy
// that the package manager installs would cause two failures:
//
// - Its optional native helper has an install script, so `pnpm add` fails until the user decides
//   whether that script may run.
// - All its instances share their extensions and their buffer. An application that calls
//   `addExtension` for `Uint8Array` would change our messages, and `useBuffer` would make us write
//   into the application's memory.

import type * as Msgpackr from "msgpackr";
// This entry point contains no `new Function`, and does not load the native helper.
// @ts-expect-error msgpackr declares types only for its main entry point, which has the same API.
import withoutEval from "msgpackr/index-no-eval";

const { Packr, RESERVE_START_SPACE, RESET_BUFFER_MODE }: typeof Msgpackr = withoutEval;
// With `useToJSON`, an application that defines `Uint8Array.prototype.toJSON` would change entries.
const packr = new Packr({ useRecords: false, useToJSON: false });

/**
 * Returns `prefixBytes` bytes for the caller to fill, followed by the value as MessagePack. The
 * next call overwrites the result.
 */
export function pack(value: unknown, prefixBytes: number): Uint8Array {
  return packr.pack(value, RESET_BUFFER_MODE | RESERVE_START_SPACE | prefixBytes);
}

/** Reads bytes that have passed `checkPlainValue`. Adds the property `dataView` to `bytes`. */
export function unpack(bytes: Uint8Array): unknown {
  return packr.unpack(bytes);
}
