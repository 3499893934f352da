// The claims of the directory lock on Linux and macOS. A claim is a listening Unix socket, which
// replies to a connection with its state. The socket of a dead process rejects the connection.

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
    // macOS also rejects a connection if the queue of the socket is full. Repeated starts beside a
    // suspended process fill that queue, and the next start would take the lock from it.
    const isInDoubt = state === "dead" && process.platform === "darwin";
    return isInDoubt && (await creatorMayLive(path, creatorId)) ? "held" : state;
  },
};

async function create(path: string, state: () => ClaimState) {
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy());
    socket.unref().end(state());
  });
  // A connection that cannot be accepted must not end the process.
  server.on("error", () => {});
  // The file of a socket exists before the socket listens. Under its final name, it would look dead
  // for that moment.
  const temporary = path.replace(/sock$/, "tmp");
  try {
    await withSocketPath(temporary, async (socketPath) => {
      // `exclusive` makes a worker of node:cluster listen itself. Otherwise the primary would
      // listen: it cannot resolve a path with the worker's descriptor, and its socket would outlive
      // the worker.
      server.listen({ path: socketPath, exclusive: true });
      await once(server, "listening");
    });
    // The lock must not keep the process alive.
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
