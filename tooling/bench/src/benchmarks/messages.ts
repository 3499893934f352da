// The cost of a message between servers: to encode it, to decode it, and to send it over TCP.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec } from "@quorate/contracts";
import type { AppendRequest } from "@quorate/core";
import { initTls } from "@quorate/cli/tls/internal";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type TcpTransport, tcpTransport, type TcpTransportOptions } from "@quorate/transport-tcp";
import { Packr } from "msgpackr";
import { repeating } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

/**
 * The number of messages in flight. It keeps both ends busy, and is far below the limits of the
 * queues.
 */
const WINDOW = 64;

// An append of 64 entries of 128 bytes, as in a busy cluster.
const entries = Array.from({ length: 64 }, (_, at) => {
  return {
    index: 1_000_001 + at,
    term: 7,
    kind: "command" as const,
    data: new Uint8Array(128).fill(at),
  };
});
const position = { term: 7, prevLogIndex: 1_000_000, prevLogTerm: 7, leaderCommit: 999_990 };
const append: AppendRequest = { type: "appendRequest", from: "n1", to: "n2", ...position, entries };
const envelope = { clusterName: "bench", incarnation: "0a1b2c3d", message: append };
const payload = msgpackCodec().encode(envelope);

type Format<Encoded> = {
  encode(value: typeof envelope): Encoded;
  decode(encoded: Encoded): unknown;
};

/** JSON with base64, as a project without a codec would write it. */
const json = (): Format<string> => ({
  encode({ message, ...header }) {
    const written = message.entries.map((entry) => ({
      ...entry,
      data: Buffer.from(entry.data).toString("base64"),
    }));
    return JSON.stringify({ ...header, message: { ...message, entries: written } });
  },
  decode(text) {
    const parsed: { message: { entries: { data: string }[] } } = JSON.parse(text);
    const read = parsed.message.entries.map((entry) => ({
      ...entry,
      data: Buffer.from(entry.data, "base64"),
    }));
    return { ...parsed, message: { ...parsed.message, entries: read } };
  },
});
/**
 * Plain MessagePack with msgpackr. It validates nothing, writes the names of all fields, and shares
 * no state with the other end.
 */
const bare = (): Format<Uint8Array> => new Packr({ useRecords: false });

/**
 * A codec that costs nothing: every message has the same bytes. With it, the transport alone is
 * measured.
 */
const free: Codec = {
  name: "free",
  version: 1,
  encode: () => payload,
  decode: () => ({ ...envelope, incarnation: "n1-1" }),
};

export const codecBenchmarks: readonly Benchmark[] = [
  { name: "json-encode", open: () => encoding(json()) },
  { name: "codec-msgpack-encode", comparedTo: "json-encode", open: () => encoding(msgpackCodec()) },
  { name: "json-decode", open: () => decoding(json()) },
  { name: "codec-msgpack-decode", comparedTo: "json-decode", open: () => decoding(msgpackCodec()) },
  { name: "msgpackr-encode", open: () => encoding(bare()) },
  {
    name: "codec-msgpack-encode-to-bare",
    comparedTo: "msgpackr-encode",
    open: () => encoding(msgpackCodec()),
  },
  { name: "msgpackr-decode", open: () => decoding(bare()) },
  {
    name: "codec-msgpack-decode-to-bare",
    comparedTo: "msgpackr-decode",
    open: () => decoding(msgpackCodec()),
  },
].map((row) => ({ ...row, unit: "entries/s" }));

/**
 * Compares two transports in one process with bare sockets. The difference is the cost of framing,
 * checksums, codec, lanes and encryption.
 */
export const transportBenchmarks: readonly Benchmark[] = [
  { name: "tcp-socket", open: sockets },
  { name: "transport-tcp-frames", comparedTo: "tcp-socket", open: transports(free) },
  { name: "transport-tcp", comparedTo: "tcp-socket", open: transports(msgpackCodec()) },
  { name: "transport-tcp-tls", comparedTo: "transport-tcp", open: transportsWithTls },
].map((row) => ({ ...row, unit: "messages/s" }));

function encoding<Encoded>(format: Format<Encoded>): Sampler {
  // Each call gets a new array. The codec caches the bytes of an array for the next peer, and would
  // otherwise have nothing to do.
  return repeating(entries.length, () =>
    format.encode({ ...envelope, message: { ...append, entries: [...entries] } }),
  );
}

function decoding<Encoded>(format: Format<Encoded>): Sampler {
  const encoded = format.encode(envelope);
  return repeating(entries.length, () => format.decode(encoded));
}

/**
 * Returns a sampler that keeps `WINDOW` messages in flight. The receiver calls `onArrival` with the
 * number of messages that it has received.
 */
function flow(send: () => void): {
  readonly sampler: Sampler;
  readonly onArrival: (count: number) => void;
} {
  let sent = 0;
  let arrived = 0;
  let wake = (): void => {};
  return {
    onArrival(count) {
      arrived += count;
      wake();
    },
    async sampler(sampleMs) {
      const start = performance.now();
      const before = arrived;
      do {
        for (; sent - arrived < WINDOW; sent += 1) send();
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      } while (performance.now() - start < sampleMs);
      return ((arrived - before) * 1000) / (performance.now() - start);
    },
  };
}

/**
 * Sends the same bytes over a bare socket, with one write for each message. The receiver only
 * counts bytes.
 */
async function sockets(resources: AsyncDisposableStack): Promise<Sampler> {
  const server = resources.use(createServer({ noDelay: true }).listen(0, "127.0.0.1"));
  await once(server, "listening");
  // A TCP server that listens has an address of this type.
  const { port } = server.address() as AddressInfo;
  const sender = connect({ host: "127.0.0.1", port, noDelay: true });
  const receiver: Socket = (await once(server, "connection"))[0];
  resources.defer(() => [sender, receiver].forEach((socket) => socket.destroy()));
  const { sampler, onArrival } = flow(() => sender.write(payload));
  let restBytes = 0;
  receiver.on("data", (chunk: Buffer) => {
    restBytes += chunk.length;
    onArrival(Math.floor(restBytes / payload.length));
    restBytes %= payload.length;
  });
  return sampler;
}

function transports(
  codec: Codec,
  optionsOf: Record<string, Partial<TcpTransportOptions>> = {},
): Benchmark["open"] {
  return async (resources) => {
    const running = new Map<string, TcpTransport>();
    const connected = Promise.withResolvers<void>();
    const send = () => running.get("n1")?.send(append);
    const { sampler, onArrival } = flow(send);
    for (const nodeId of ["n2", "n1"]) {
      const listen = { host: "127.0.0.1", port: 0 };
      const transport = tcpTransport({
        listen,
        peers: (id) => running.get(id)?.address,
        codec,
        ...optionsOf[nodeId],
      });
      resources.defer(() => transport.close());
      await transport.start({
        identity: { clusterName: envelope.clusterName, nodeId, incarnation: `${nodeId}-1` },
        onMessage: () => onArrival(1),
        onEvent({ type }) {
          if (nodeId === "n1" && type === "peerConnected") connected.resolve();
        },
      });
      running.set(nodeId, transport);
    }
    send();
    await connected.promise;
    return sampler;
  };
}

async function transportsWithTls(resources: AsyncDisposableStack): Promise<Sampler> {
  const directory = resources.use(temporaryFolder("bench")).path;
  const nodes = ["n1", "n2"];
  const made = await initTls({
    directory,
    cluster: envelope.clusterName,
    nodes,
    validDays: 1,
    renew: false,
  });
  const options = made.nodes.map(({ id, cert, key }) => [id, { tls: { ca: made.ca, cert, key } }]);
  return transports(msgpackCodec(), Object.fromEntries(options))(resources);
}
