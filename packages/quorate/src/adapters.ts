// Chooses the storage and transport adapters for `start`. Unless the options say otherwise, a node
// stores its data in files and talks to its peers using msgpack over TCP.

import { resolve } from "node:path";
import type { Codec, TransportWithoutCodec } from "@quorate/contracts";
import { originOf } from "@quorate/contracts/internal";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { NodeStores } from "@quorate/raft";
import { type BridgedTransport, type BridgeOptions, bridgeTransports } from "@quorate/raft/bridge";
import { files } from "@quorate/storage-file";
import { DatabaseFolder } from "@quorate/storage-file/internal";
import type { OwnOptions } from "./options.ts";

/** The special `data` value that starts a standalone, in-memory node. */
export const IN_MEMORY = ":memory:";
export const DEFAULT_DATA = "./data";

/** Returns the `storage` option to pass to `startNode`. */
export function storageOf({ storage, data = DEFAULT_DATA }: OwnOptions): OwnOptions["storage"] {
  if (storage !== undefined) return storage;
  if (data !== IN_MEMORY) new DatabaseFolder(data).checkUnmarked();
  return defaultStores(data);
}

/** Returns the default log and snapshot stores for the given `data` option. */
export function defaultStores(data: string): NodeStores {
  if (data !== IN_MEMORY) return files(resolve(data));
  return { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
}

/**
 * Returns the `transport` option to pass to `startNode`. The default adapters are only imported if
 * they're needed.
 */
export async function transportOf(
  options: OwnOptions,
): Promise<Exclude<OwnOptions["transport"], TransportWithoutCodec>> {
  const bridge = bridgeOptionsOf(options.transport);
  if (bridge === undefined) return completed(options.transport ?? "tcp", options);
  const [old, next] = [await completed(bridge.old, options), await completed(bridge.new, options)];
  return bridgeTransports({ ...bridge, old, new: next });
}

/** Returns the transports that a node will listen on, with `"tcp"` standing for the default. */
export function transportsIn({ transport }: OwnOptions): readonly unknown[] {
  const bridge = bridgeOptionsOf(transport);
  return bridge === undefined ? [transport ?? "tcp"] : [bridge.old, bridge.new];
}

/** Returns true if the node will use the default TCP transport, possibly alongside another one. */
export function usesDefaultTcp(options: OwnOptions): boolean {
  return transportsIn(options).includes("tcp");
}

function bridgeOptionsOf(transport: unknown): BridgeOptions | undefined {
  const origin = originOf(transport);
  // The cast is safe because `bridgeTransports` has validated its options.
  return origin?.export === "bridgeTransports" ? (origin.options as BridgeOptions) : undefined;
}

async function completed(transport: BridgedTransport, options: OwnOptions) {
  const { secret } = options;
  if (needsCodec(transport)) return transport.withCodec(await codecFor(options));
  if (transport !== "tcp") return transport;
  const { tcp } = await import("@quorate/transport-tcp");
  return tcp({ ...(secret !== undefined && { secret }), codec: await codecFor(options) });
}

async function codecFor({ codec }: OwnOptions): Promise<Codec> {
  // This cast is safe because the transport validates its codec at run time.
  if (codec !== undefined) return codec as Codec;
  const { msgpackCodec } = await import("@quorate/codec-msgpack");
  return msgpackCodec();
}

/** Returns true if a transport was created without a codec, as in `nats({ servers })`. */
export function needsCodec(transport: unknown): transport is TransportWithoutCodec {
  return typeof Object(transport).withCodec === "function";
}
