// Measures the cost of encoding, decoding and sending a message between servers over TCP.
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
 * How many messages to keep in flight. This is enough to keep both ends busy while staying well
 * below the queue limits.
 */
const WINDOW = 64;

// An append request typical of a busy cluster, with 64 entries of 128 bytes each.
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

/** A baseline that uses JSON with base64 payloads, as a project without a dedicated codec would. */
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
 * A baseline that uses msgpackr directly. It skips validation, writes out every field name, and
 * doesn't share any state with the receiver.
 */
const bare = (): Format<Uint8Array> => new Packr({ useRecords: false });

/**
 * A no-op codec that returns the same bytes for every message, so that the transport can be
 * measured in isolation.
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
 * Compares a pair of transports in a single process with a pair of bare sockets. The difference is
 * the overhead of framing, checksums, the codec, lanes and encryption.
 */
export const transportBenchmarks: readonly Benchmark[] = [
  { name: "tcp-socket", open: sockets },
  { name: "transport-tcp-frames", comparedTo: "tcp-socket", open: transports(free) },
  { name: "transport-tcp", comparedTo: "tcp-socket", open: transports(msgpackCodec()) },
  { name: "transport-tcp-tls", comparedTo: "transport-tcp", open: transportsWithTls },
].map((row) => ({ ...row, unit: "messages/s" }));

function encoding<Encoded>(format: Format<Encoded>): Sampler {
  // Pass a fresh array each time. The codec caches an array's encoding to reuse for the next peer,
  // so with the same array we'd only be measuring cache hits.
  return repeating(entries.length, () =>
    format.encode({ ...envelope, message: { ...append, entries: [...entries] } }),
  );
}

function decoding<Encoded>(format: Format<Encoded>): Sampler {
  const encoded = format.encode(envelope);
  return repeating(entries.length, () => format.decode(encoded));
}

/**
 * Returns a sampler that keeps `WINDOW` messages in flight. The receiver must call `onArrival` with
 * the number of messages that have just arrived.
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
 * Sends the encoded payload over a bare socket, with one write per message. The receiver just
 * counts bytes instead of parsing them.
 */
async function sockets(resources: AsyncDisposableStack): Promise<Sampler> {
  const server = resources.use(createServer({ noDelay: true }).listen(0, "127.0.0.1"));
  await once(server, "listening");
  // The cast is safe because a listening TCP server always returns an `AddressInfo`.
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
