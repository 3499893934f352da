// Manages the socket in the data directory, which carries the messages in protocol.ts between
// guests and the host. Each message is sent as a length-prefixed structured clone.

import { hash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, renameSync, rmSync } from "node:fs";
import { connect, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { withSocketPath } from "@quorate/storage-file/internal";
import { realPathOf } from "../file/paths.ts";

/**
 * Sent periodically by the host on every socket. `variables` lists the names of its
 * `replicationVariables`.
 */
export type Heartbeat = { readonly type: "heartbeat"; readonly variables: readonly string[] };

export const HEARTBEAT_MS = 1000;

const NAME = "driver.sock";
const LENGTH_BYTES = 6;
const isWindows = process.platform === "win32";

/**
 * Starts listening for guests. The caller must hold the directory lock, because this replaces any
 * socket left by a previous host.
 */
export async function listenIn(directory: string, server: Server): Promise<void> {
  // Without `exclusive`, a node:cluster worker would delegate listening to the primary process.
  const listen = (path: string) => once(server.listen({ path, exclusive: true }), "listening");
  if (isWindows) {
    await listen(pipeOf(directory));
    return;
  }
  // The socket grants full access to the database, so create it under a temporary name and only
  // rename it after restricting its permissions.
  const temporary = join(directory, `driver-${randomBytes(6).toString("hex")}.tmp`);
  await withSocketPath(temporary, listen);
  chmodSync(temporary, 0o600);
  renameSync(temporary, join(directory, NAME));
}

export function removeSocket(directory: string): void {
  rmSync(join(directory, NAME), { force: true });
}

export function connectTo(directory: string): Promise<Socket> {
  return isWindows ? dial(pipeOf(directory)) : withSocketPath(join(directory, NAME), dial);
}

export function writeMessage(socket: Socket, message: unknown): void {
  const bytes = serialize(message);
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUIntBE(bytes.length, 0, LENGTH_BYTES);
  if (socket.writable) socket.write(Buffer.concat([length, bytes]));
}

/**
 * Passes each message to `onMessage`. Resolves when the socket closes, fails or receives malformed
 * data.
 */
export async function readMessages(
  socket: Socket,
  onMessage: (message: unknown) => void,
): Promise<void> {
  let chunks: Buffer[] = [];
  let missingBytes = LENGTH_BYTES;
  try {
    for await (const chunk of socket) {
      chunks.push(chunk);
      missingBytes -= chunk.length;
      if (missingBytes > 0) continue;
      let rest = Buffer.concat(chunks);
      for (let size = sizeOfFirst(rest); size <= rest.length; size = sizeOfFirst(rest)) {
        onMessage(deserialize(rest.subarray(LENGTH_BYTES, size)));
        rest = rest.subarray(size);
      }
      chunks = [rest];
      missingBytes = sizeOfFirst(rest) - rest.length;
    }
  } catch {
    socket.destroy();
  }
}

function sizeOfFirst(bytes: Buffer): number {
  return LENGTH_BYTES + (bytes.length < LENGTH_BYTES ? 0 : bytes.readUIntBE(0, LENGTH_BYTES));
}

async function dial(path: string): Promise<Socket> {
  const socket = connect(path);
  socket.on("error", () => socket.destroy());
  await once(socket, "connect");
  return socket;
}

/**
 * Named pipes don't need a `chmod`, since by default only their owner and administrators can write
 * to them.
 */
function pipeOf(directory: string): string {
  return `\\\\.\\pipe\\quorate-${hash("sha256", realPathOf(directory))}`;
}
