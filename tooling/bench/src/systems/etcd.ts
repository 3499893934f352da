// etcd with its default configuration. The client writes gRPC directly on node:http2, which costs less than a gRPC library.
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from "node:http2";
import { isOnPath, type ReadableStore, type System } from "./system.ts";

const MAX_CONNECTIONS = 4;
const url = (port: number): string => `http://127.0.0.1:${port}`;

export const etcd: System<ReadableStore> = {
  isInstalled: isOnPath("etcd"),
  command: ({ id, peer, client }, members) => [
    "etcd",
    `--name=${id}`,
    `--listen-client-urls=${url(client)}`,
    `--advertise-client-urls=${url(client)}`,
    `--listen-peer-urls=${url(peer)}`,
    `--initial-advertise-peer-urls=${url(peer)}`,
    `--initial-cluster=${members.map((member) => `${member.id}=${url(member.peer)}`).join(",")}`,
    // etcd keeps old values, so large ones would reach the default quota.
    `--quota-backend-bytes=${8 * 2 ** 30}`,
    "--logger=zap",
    "--log-level=error",
  ],
  async status({ client }) {
    const answer = await fetch(`${url(client)}/v3/maintenance/status`, {
      method: "POST",
      body: "{}",
    });
    // The StatusResponse of etcd's API.
    const status = (await answer.json()) as {
      header: { member_id: string };
      leader?: string;
      raftTerm: string;
    };
    return { isLeader: status.leader === status.header.member_id, term: Number(status.raftTerm) };
  },
  connect({ client }, _members, callers) {
    // Each request of a session reports the session's error.
    const open = () => connect(url(client), { maxSessionMemory: 1000 }).on("error", () => {});
    const sessions = Array.from({ length: Math.min(callers, MAX_CONNECTIONS) }, open);
    const of = (caller: number) => (sessions[caller % sessions.length] ??= open());
    return {
      put: (caller, key, value) => call(of(caller), "Put", messageOf([key, value])),
      get: (caller, key) => call(of(caller), "Range", messageOf([key])),
      [Symbol.dispose]: () => sessions.forEach((session) => session.destroy()),
    };
  },
};

function call(session: ClientHttp2Session, method: string, message: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const headers = {
      ":method": "POST",
      ":path": `/etcdserverpb.KV/${method}`,
      "content-type": "application/grpc",
    };
    let last: IncomingHttpHeaders = {};
    const keep = (received: IncomingHttpHeaders) => (last = received);
    const stream = session
      .request(headers)
      .on("response", keep)
      .on("trailers", keep)
      .on("error", reject);
    stream.on("close", () =>
      last["grpc-status"] === "0"
        ? resolve()
        : reject(new Error(`etcd: ${String(last["grpc-message"])}`)),
    );
    stream.resume().end(message);
  });
}

/** Returns a gRPC message whose Protobuf fields 1, 2, … are these ASCII texts. */
function messageOf(fields: readonly string[]): Buffer {
  const bytes = Buffer.allocUnsafe(fields.reduce((sum, { length }) => sum + 6 + length, 5));
  let end = 5;
  for (const [at, text] of fields.entries()) {
    bytes[end++] = 8 * (at + 1) + 2;
    let rest = text.length;
    for (; rest >= 128; rest >>>= 7) bytes[end++] = 128 + (rest % 128);
    bytes[end++] = rest;
    end += bytes.write(text, end, "latin1");
  }
  bytes.writeUIntBE(end - 5, 0, 5);
  return bytes.subarray(0, end);
}
