// Runs the conformance suite, which every adapter of this kind must pass.

import { createSocket } from "node:dgram";
import { describe, test } from "node:test";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { transportConformance } from "@quorate/conformance";
import { type UdpTransport, udpTransport } from "../src/index.ts";

let running = new Map<string, UdpTransport>();

transportConformance(
  { describe, test },
  {
    name: "udpTransport",
    hasNoPeerLinks: "UDP has no connections",
    newNetwork: () => {
      running = new Map();
      const transport = (nodeId: string): UdpTransport => {
        const made = udpTransport(msgpackCodec(), (peer) => running.get(peer)?.port);
        running.set(nodeId, made);
        return made;
      };
      return { transport };
    },
    sendNoise: async ({ nodeId }, bytes) => {
      const socket = createSocket("udp4");
      await new Promise<void>((resolve) => {
        socket.send(bytes, running.get(nodeId)?.port, "127.0.0.1", () => socket.close(resolve));
      });
    },
    openHandles: () =>
      process.getActiveResourcesInfo().filter((kind) => kind.startsWith("UDP")).length,
  },
);
