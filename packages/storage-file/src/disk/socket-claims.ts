// Implements lock claims on Linux and macOS. Each claim is a listening Unix socket that responds to
// connections with its state. Once the owner has exited, connections are refused.

import { once } from "node:events";
import { rename } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { codeOf } from "@quorate/contracts";
import { type Claims, type ClaimState, removeClaimFile } from "./claims.ts";
import { creatorMayLive } from "./claim-creator.ts";
import { withSocketPath } from "./socket-path.ts";

const responseTimeoutMs = 150;

export const socketClaims: Claims = {
  ending: "sock",
  create,
  async probe(path, creatorId) {
    const state = await withSocketPath(path, probe);
    // macOS also refuses connections when the listen backlog is full. If the owner is suspended,
    // repeated attempts to start another node would fill the backlog and eventually steal the lock,
    // so check that the owner has really exited.
    const isInDoubt = state === "dead" && process.platform === "darwin";
    return isInDoubt && (await creatorMayLive(path, creatorId)) ? "held" : state;
  },
};

async function create(path: string, state: () => ClaimState) {
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy());
    socket.unref().end(state());
  });
  // Don't crash the process if accepting a connection fails.
  server.on("error", () => {});
  // The socket file appears slightly before the socket starts listening. Bind to a temporary name
  // and then rename it, so that other processes can't mistake the claim for a stale one in between.
  const temporary = path.replace(/sock$/, "tmp");
  try {
    await withSocketPath(temporary, async (socketPath) => {
      // Without `exclusive`, a node:cluster worker would ask the primary to listen on its behalf.
      // The primary can't resolve a path that contains the worker's file descriptor, and its socket
      // would outlive the worker.
      server.listen({ path: socketPath, exclusive: true });
      await once(server, "listening");
    });
    // Don't let the lock keep the process alive.
    server.unref();
    await rename(temporary, path);
  } catch (error) {
    server.close();
    throw error;
  }
  return {
    async remove() {
      await removeClaimFile(path);
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function probe(path: string): Promise<ClaimState | "dead"> {
  const socket = connect(path).setEncoding("utf8");
  let response = "";
  socket.on("data", (text: string) => {
    response += text;
  });
  return new Promise<ClaimState | "dead">((resolve) => {
    socket.setTimeout(responseTimeoutMs, () => resolve("held"));
    socket.on("end", () => resolve(response === "announced" ? "announced" : "held"));
    socket.on("error", (error) =>
      resolve(["ECONNREFUSED", "ENOENT"].includes(codeOf(error) ?? "") ? "dead" : "held"),
    );
  }).finally(() => socket.destroy());
}
