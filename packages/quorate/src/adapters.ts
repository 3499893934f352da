// Chooses the adapters for `start`. It takes the stores and the transport from the options, and
// otherwise uses files, and TCP with msgpack.

import { resolve } from "node:path";
import type { Codec, TransportWithoutCodec } from "@quorate/contracts";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { NodeStores } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { DatabaseFolder } from "@quorate/storage-file/internal";
import type { OwnOptions } from "./options.ts";

/** The value of `data` for a private node without files. */
export const IN_MEMORY = ":memory:";
export const DEFAULT_DATA = "./data";

/** Returns the option `storage` for `startNode`. */
export function storageOf({ storage, data = DEFAULT_DATA }: OwnOptions): OwnOptions["storage"] {
  if (storage !== undefined) return storage;
  if (data !== IN_MEMORY) new DatabaseFolder(data).checkUnmarked();
  return defaultStores(data);
}

/** Returns the stores for a value of the option `data`. */
export function defaultStores(data: string): NodeStores {
  if (data !== IN_MEMORY) return files(resolve(data));
  return { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
}

/** Returns the option `transport` for `startNode`. Loads a default adapter only if it is used. */
export async function transportOf(
  options: OwnOptions,
): Promise<Exclude<OwnOptions["transport"], TransportWithoutCodec>> {
  const { transport, secret } = options;
  if (needsCodec(transport)) return transport.withCodec(await codecFor(options));
  if (transport !== undefined) return transport;
  const { tcp } = await import("@quorate/transport-tcp");
  return tcp({ ...(secret !== undefined && { secret }), codec: await codecFor(options) });
}

async function codecFor({ codec }: OwnOptions): Promise<Codec> {
  // The cast is safe, because a transport rejects any value that is not a codec.
  if (codec !== undefined) return codec as Codec;
  const { msgpackCodec } = await import("@quorate/codec-msgpack");
  return msgpackCodec();
}

/** True for a transport that was created without a codec, such as `nats({ servers })`. */
export function needsCodec(transport: unknown): transport is TransportWithoutCodec {
  return typeof Object(transport).withCodec === "function";
}
