// etcd with its default configuration, and two clients.
//
// Rates are measured with h2load. A client in Node takes so much of the shared processors that
// etcd reaches about half of its rate. The client on node:http2 is for light loads and failovers.
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from "node:http2";
import type { Load, Sequence } from "../load.ts";
import { h2load, h2loadOneByOne, type NativeClient } from "../native-load.ts";
import { type Member, smallValue, type System } from "./system.ts";

const KEY = "key-0";
const url = (port: number): string => `http://127.0.0.1:${port}`;

export const etcd: System = {
  program: "etcd",
  command: ({ id, peer, client }, members) => [
    `--name=${id}`,
    `--listen-client-urls=${url(client)}`,
    `--advertise-client-urls=${url(client)}`,
    `--listen-peer-urls=${url(peer)}`,
    `--initial-advertise-peer-urls=${url(peer)}`,
    `--initial-cluster=${members.map((member) => `${member.id}=${url(member.peer)}`).join(",")}`,
    // etcd keeps old values, so large values would reach the default quota.
    `--quota-backend-bytes=${8 * 2 ** 30}`,
    "--logger=zap",
    "--log-level=error",
  ],
  async status(member) {
    const { header, leader, raftTerm } = await statusOf(member);
    return { isLeader: leader === header.member_id, term: Number(raftTerm) };
  },
  connect({ client }, _members, connections) {
    // Each request of a session reports the session's error.
    const open = () => connect(url(client), { maxSessionMemory: 1000 }).on("error", () => {});
    const sessions = Array.from({ length: connections }, open);
    const of = (caller: number) => (sessions[caller % sessions.length] ??= open());
    return {
      put: (caller, key, value) => put(of(caller), messageOf([key, value])),
      [Symbol.dispose]: () => sessions.forEach((session) => session.destroy()),
    };
  },
};

/** Returns a client in C that writes `value`. h2load repeats one request, so there is one key. */
export function etcdWrites(value: string): NativeClient {
  return (member, plan) =>
    countFailures(member, () => h2load(grpcRequest(member, "Put", [KEY, value]), plan));
}

/** Writes small values with the client in C. Rejects if any write fails. */
export async function etcdWritesOneByOne(member: Member, sequence: Sequence): Promise<Load> {
  const request = grpcRequest(member, "Put", [KEY, smallValue]);
  const load = await countFailures(member, () => h2loadOneByOne(request, sequence));
  if (load.failed !== 0) throw new Error(`etcd rejected ${load.failed} writes`);
  return load;
}

/** gRPC reports errors with the HTTP status 200, so the revision counts the successful writes. */
async function countFailures(member: Member, write: () => Promise<Load>): Promise<Load> {
  const before = await statusOf(member);
  const load = await write();
  const after = await statusOf(member);
  const written = Number(after.header.revision) - Number(before.header.revision);
  return { ...load, failed: Math.max(0, load.completed - written) };
}

/** A client in C that sends linearizable reads of one key. */
export const etcdReads: NativeClient = async (member, plan) => {
  using store = await etcd.connect(member, [], 1);
  await store.put(0, KEY, smallValue);
  const load = await h2load(grpcRequest(member, "Range", [KEY]), plan);
  // An error has the HTTP status 200 too, but no body.
  const responded = Math.floor(load.bodyBytes / smallValue.length);
  return { ...load, failed: Math.max(0, load.completed - responded) };
};

function grpcRequest({ client }: Member, method: string, fields: readonly string[]) {
  return {
    url: `${url(client)}/etcdserverpb.KV/${method}`,
    flags: ["--header=content-type: application/grpc", "--header=te: trailers"],
    body: messageOf(fields),
  };
}

async function statusOf({ client }: Member) {
  const response = await fetch(`${url(client)}/v3/maintenance/status`, {
    method: "POST",
    body: "{}",
  });
  // The StatusResponse of etcd's API.
  return (await response.json()) as {
    header: { member_id: string; revision: string };
    leader?: string;
    raftTerm: string;
  };
}

function put(session: ClientHttp2Session, message: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const headers = {
      ":method": "POST",
      ":path": "/etcdserverpb.KV/Put",
      "content-type": "application/grpc",
    };
    let last: IncomingHttpHeaders = {};
    // The status is in the trailers, or in the headers if the response has no body.
    const keep = (received: IncomingHttpHeaders) => {
      last = received;
    };
    const stream = session
      .request(headers)
      .on("response", keep)
      .on("trailers", keep)
      .on("error", reject);
    stream.on("close", () => {
      if (last["grpc-status"] === "0") resolve();
      else reject(new Error(`etcd: ${String(last["grpc-message"])}`));
    });
    stream.resume().end(message);
  });
}

/**
 * Returns a gRPC message whose Protobuf fields 1, 2, … are these ASCII strings.
 *
 * The message begins with five bytes that hold its length. Each field consists of a tag, its length
 * as a varint, and its bytes.
 */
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
