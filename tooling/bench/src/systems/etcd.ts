// Runs etcd with its default configuration, and provides two clients for it.
//
// Throughput is measured with h2load, because a Node.js client uses so much of the shared CPU that
// etcd only reaches about half of its normal throughput. The `node:http2` client is used for light
// workloads and failover tests.
import { type ClientHttp2Session, connect, type IncomingHttpHeaders } from "node:http2";
import type { Load } from "../load.ts";
import type { HttpClient } from "../native-load.ts";
import { type Member, smallValue, type Store, type System } from "./system.ts";

const KEY = "key-0";
const url = (port: number): string => `http://127.0.0.1:${port}`;

export interface EtcdStore extends Store {
  /** Calls a method of the KV service, and resolves to the encoded response as Latin-1 text. */
  readonly call: (caller: number, method: string, fields: readonly string[]) => Promise<string>;
}

export const etcd: System<EtcdStore> = {
  program: "etcd",
  command: ({ id, peer, client }, members) => [
    `--name=${id}`,
    `--listen-client-urls=${url(client)}`,
    `--advertise-client-urls=${url(client)}`,
    `--listen-peer-urls=${url(peer)}`,
    `--initial-advertise-peer-urls=${url(peer)}`,
    `--initial-cluster=${members.map((member) => `${member.id}=${url(member.peer)}`).join(",")}`,
    // Raise the quota. etcd keeps old revisions, so writing large values would exceed the default.
    `--quota-backend-bytes=${8 * 2 ** 30}`,
    "--logger=zap",
    "--log-level=error",
  ],
  async status(member) {
    const { header, leader, raftTerm } = await statusOf(member);
    return { isLeader: leader === header.member_id, term: Number(raftTerm) };
  },
  connect({ client }, _members, connections) {
    // It's safe to ignore session errors here, because each request on the session reports them
    // too.
    const open = () => connect(url(client), { maxSessionMemory: 1000 }).on("error", () => {});
    const sessions = Array.from({ length: connections }, open);
    const of = (caller: number) => (sessions[caller % sessions.length] ??= open());
    return {
      put: (caller, key, value) => call(of(caller), "Put", messageOf([key, value])),
      call: (caller, method, fields) => call(of(caller), method, messageOf(fields)),
      [Symbol.dispose]: () => sessions.forEach((session) => session.destroy()),
    };
  },
};

/**
 * Returns a native client that writes `value`. Every write goes to the same key, because h2load can
 * only repeat a single request.
 */
export function etcdWrites(value: string): HttpClient {
  return (member, send) =>
    countFailures(
      () => send(grpcRequest(member, "Put", [KEY, value])),
      async () => Number((await statusOf(member)).header.revision),
    );
}

/** A native client that sends linearizable reads for a single key. */
export const etcdReads: HttpClient = async (member, send) => {
  using store = await etcd.connect(member, [], 1);
  await store.put(0, KEY, smallValue);
  return await countFailures(
    () => send(grpcRequest(member, "Range", [KEY])),
    () => successfulReadsOf(member),
  );
};

/**
 * Counts failures by comparing the responses with etcd's own count of successes, because gRPC
 * returns HTTP status 200 even for errors.
 */
async function countFailures(
  run: () => Promise<Load>,
  countSuccesses: () => Promise<number>,
): Promise<Load> {
  const before = await countSuccesses();
  const load = await run();
  const succeeded = (await countSuccesses()) - before;
  return { ...load, failed: Math.max(0, load.completed - succeeded) };
}

async function successfulReadsOf({ client }: Member): Promise<number> {
  const metrics = await (await fetch(`${url(client)}/metrics`)).text();
  const found = /^grpc_server_handled_total\{grpc_code="OK",grpc_method="Range",.* (.+)$/m.exec(
    metrics,
  );
  if (found === null) throw new Error("etcd's metrics don't include its successful reads");
  return Number(found[1]);
}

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
  // These fields come from `StatusResponse` in etcd's API.
  return (await response.json()) as {
    header: { member_id: string; revision: string };
    leader?: string;
    raftTerm: string;
  };
}

function call(session: ClientHttp2Session, method: string, message: Buffer): Promise<string> {
  return new Promise((resolve, reject) => {
    const headers = {
      ":method": "POST",
      ":path": `/etcdserverpb.KV/${method}`,
      "content-type": "application/grpc",
    };
    let body = "";
    let last: IncomingHttpHeaders = {};
    // The gRPC status arrives in the trailers, or in the headers if the response doesn't have a
    // body.
    const keep = (received: IncomingHttpHeaders) => {
      last = received;
    };
    const stream = session
      .request(headers)
      .on("response", keep)
      .on("trailers", keep)
      .on("data", (chunk: Buffer) => (body += chunk.toString("latin1")))
      .on("error", reject);
    stream.on("close", () => {
      if (last["grpc-status"] === "0") resolve(body);
      else reject(new Error(`etcd: ${String(last["grpc-message"])}`));
    });
    stream.end(message);
  });
}

/**
 * Encodes a gRPC message with the given Latin-1 strings as Protobuf fields 1, 2 and so on.
 *
 * The message starts with a five-byte length prefix. Each field is then encoded as a tag, a varint
 * length and the string's bytes.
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
