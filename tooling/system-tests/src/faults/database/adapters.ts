// Wraps a member's real file and TCP adapters so that tests can inject faults. This file is loaded
// by the worker thread, and receives fault injection commands from member.ts.

import { flushCompileCache } from "node:module";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { systemClock, type Transport } from "@quorate/contracts";
import { applyOrder, type NetworkOrder } from "@quorate/demo/network";
import { faultyNetwork } from "@quorate/memory";
import { type Files, files } from "@quorate/storage-file";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { tcp } from "@quorate/transport-tcp";
import { type Step, Stops } from "./stops.ts";

export type Order = NetworkOrder | { readonly type: "stop"; readonly step: Step | undefined };

const network = faultyNetwork({ clock: systemClock });
const channel = new BroadcastChannel("faults");
const post = channel.postMessage.bind(channel);
const stops = new Stops(() => post("stopped"));

channel.addEventListener("message", (event) => {
  // The cast is safe because member.ts is the only sender on this channel.
  const order = (event as MessageEvent).data as Order;
  if (order.type === "stop") stops.set(order.step);
  else applyOrder(network, order);
  post("done");
});

export function stores(options: { readonly data: string; readonly stopAt?: Step }): Files {
  const { storage, snapshots } = files(options.data);
  stops.set(options.stopAt);
  stops.watchFiles(nodeFileSystem);
  return { storage, snapshots: { store: stops.watchStore(snapshots.store) } };
}

export function transport(): (address: string) => Transport {
  // Each thread has its own compile cache, so the worker has to flush too. See member.ts for why.
  flushCompileCache();
  const listenAt = tcp({ codec: msgpackCodec() });
  return (address) => network.wrap(listenAt(address));
}
