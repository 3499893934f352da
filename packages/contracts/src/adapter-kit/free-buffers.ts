// Frees large buffers as soon as they're no longer needed.
//
// V8 starts a full garbage collection whenever the memory held by buffers has grown by as little as
// 9 MiB, which costs far more than copying or sending those bytes. Buffers that we free ourselves
// don't count towards that limit.
//
// We detach buffers instead of pooling them, so that copying from one by mistake throws an error
// rather than picking up some other message's bytes.
//
// Only our own adapters take part. A freed array looks empty, so an adapter that promised to keep no
// bytes but did could store empty commands without any error, and the node can't check that promise.

import { MAX_SHARED_BYTES } from "./byte-pool.ts";
import { pacer } from "./collection-pacer.ts";
import { anyObject, checkArgument, bytes as byteArray } from "./schema.ts";

/**
 * This is a global symbol because the adapter and the node may be using different copies of this
 * package.
 */
const KEEPS_NO_BYTES = Symbol.for("quorate.keepsNoBytes");
/** The methods of codecs, transports and log storage that have access to a command's bytes. */
const METHODS = ["encode", "decode", "start", "send", "write"];

const offered = new WeakSet<Uint8Array>();

/**
 * Frees an array that nothing will use again, after which it looks empty. Does nothing if the array
 * is 2 KiB or smaller, or is only part of its buffer.
 *
 * @internal
 */
export function freeArray(bytes: Uint8Array): void {
  checkArgument(byteArray, "bytes", bytes);
  if (bytes.length <= MAX_SHARED_BYTES) return;
  const { buffer, length } = bytes;
  // Shared buffers can't be detached, so they don't have `transfer`.
  if (length !== buffer.byteLength || !("transfer" in buffer)) return;
  buffer.transfer(0);
  pacer.onFreed(length);
}

/**
 * Allows the node to free the entire buffer behind an entry's `data`, once it has applied that
 * entry and evicted it from memory. Only the same message's earlier entries may share the buffer.
 *
 * @internal
 */
export function offerBuffer(data: Uint8Array): void {
  checkArgument(byteArray, "data", data);
  offered.add(data);
}

/** Returns true if `data` was passed to `offerBuffer`. */
export function isOffered(data: Uint8Array): boolean {
  return offered.has(data);
}

/**
 * Declares that a codec, transport or log storage holds no reference to the bytes that it's given
 * or hands out once the call has completed, so that they can be freed early. Returns `adapter`.
 *
 * The declaration doesn't extend to a copy, wrapper or proxy, and it lapses if one of the adapter's
 * methods is replaced.
 *
 * @internal
 */
export function keepingNoBytes<Adapter extends object>(adapter: Adapter): Adapter {
  checkArgument(anyObject, "adapter", adapter);
  const originals = METHODS.map((name): unknown => Reflect.get(adapter, name));
  const value = (candidate: unknown): boolean =>
    candidate === adapter &&
    METHODS.every((name, position) => Reflect.get(adapter, name) === originals[position]);
  return Object.defineProperty(adapter, KEEPS_NO_BYTES, { value, configurable: true });
}

/**
 * Returns true if `adapter` was passed to `keepingNoBytes`, and hasn't been modified since.
 *
 * @internal
 */
export function keepsNoBytes(adapter: unknown): boolean {
  return Object.getOwnPropertyDescriptor(Object(adapter), KEEPS_NO_BYTES)?.value(adapter) === true;
}
