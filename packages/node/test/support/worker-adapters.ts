// Adapters for real worker threads, which import this file by its URL.

import { BroadcastChannel } from "node:worker_threads";
import type { LogStorage, Message, SnapshotStore, Transport } from "@quorate/contracts";
import { memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";

type Stores = { storage: LogStorage; snapshots: { store: SnapshotStore } };

export function stores(): Stores {
  return { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
}

export function networkName(options: { readonly name: string }): string {
  return options.name;
}

/** A network with discovery that has no other member. */
export function ownNetwork(): (address: string) => Transport {
  return (address) => memoryNetwork().listen(address);
}

/** Connects threads. */
export function broadcast({ network }: { readonly network: string }): () => Transport {
  const channel = new BroadcastChannel(network);
  const post = channel.postMessage.bind(channel);
  let incarnation = "";
  return () => ({
    maxMessageBytes: 2 ** 21,
    async start(receiver) {
      incarnation = receiver.identity.incarnation;
      channel.addEventListener("message", (event) => {
        const { data } = event as Event & { data: string | { message: Message; sender: string } };
        if (typeof data === "string") return void setImmediate(fail, data);
        if (data.message.to !== receiver.identity.nodeId) return;
        receiver.onMessage(data.message, data.sender);
      });
    },
    setPeers() {},
    send: (message) => post({ message, sender: incarnation }),
    close: async () => channel.close(),
  });
}

/** Ends the threads of a network. `how` is "throw", "exit" or "fill". */
export function makeFail(network: string, how: string): void {
  const channel = new BroadcastChannel(network);
  const post = channel.postMessage.bind(channel);
  post(how);
  channel.close();
}

function fail(how: string): void {
  if (how === "throw") throw new Error("a defect of the adapter");
  if (how === "exit") process.exit(3);
  const garbage = [];
  for (;;) garbage.push(Array.from({ length: 1000 }, () => ({})));
}
