// Chooses the adapters for `start`. It takes the stores and the transport from the options, and
// otherwise uses files, and TCP with msgpack.

import { resolve } from "node:path";
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec, Transport } from "@quorate/contracts";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { files } from "@quorate/storage-file";
import { checkNoDatabaseIn } from "@quorate/storage-file/internal";
import { tcp } from "@quorate/transport-tcp";
import type { OwnOptions, Stores } from "./options.ts";

/** The value of `data` for a private node without files. */
export const IN_MEMORY = ":memory:";
export const DEFAULT_DATA = "./data";

/** Returns the options `storage` and `snapshots` for `startNode`. */
export function storesOf(options: OwnOptions): Pick<OwnOptions, "storage" | "snapshots"> {
  const { data = DEFAULT_DATA, snapshots, ephemeral } = options;
  if (ephemeral) return { snapshots };
  if (options.storage === undefined && data !== IN_MEMORY) checkNoDatabaseIn(data);
  const stores = options.storage ?? defaultStores(data);
  if (!("storage" in stores)) return { storage: stores, snapshots };
  return { storage: stores.storage, snapshots: { ...stores.snapshots, ...snapshots } };
}

/** Returns the stores for a value of the option `data`. */
export function defaultStores(data: string): Stores {
  if (data !== IN_MEMORY) return files(resolve(data));
  return { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
}

/** Returns the option `transport` for `startNode`. */
export function transportOf(options: OwnOptions): OwnOptions["transport"] {
  const { transport, secret } = options;
  // The cast is safe, because a transport rejects any value that is not a codec.
  const codec = (options.codec as Codec | undefined) ?? msgpackCodec();
  if (transport === undefined) return tcp({ ...(secret !== undefined && { secret }), codec });
  return needsCodec(transport) ? transport.withCodec(codec) : transport;
}

/** True for a transport that was created without a codec, such as `nats({ servers })`. */
export function needsCodec(
  transport: unknown,
): transport is { withCodec(codec: Codec): Transport } {
  return typeof Object(transport).withCodec === "function";
}
