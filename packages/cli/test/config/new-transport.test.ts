// `newTransport` makes a node listen on two transports, each with its own codec and protection.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { memoryNetwork } from "@quorate/memory";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import type { Adapters, TransportContext } from "../../src/adapters.ts";
import type { Unchecked } from "../../src/config/json.ts";
import { loadConfig } from "../../src/config/load.ts";
import { composeTransport } from "../../src/service/compose.ts";
import { adapters as ours } from "../support/adapters.ts";

const directory = temporaryDirectory();
const secret = Buffer.alloc(32, "0123456789abcdefghijklmnopqrstuv").toString("base64");
const tls = { ca: "ca.pem", cert: "n1.pem", key: "n1.key" };
const tcp = { type: "tcp" };
const nats = { type: "nats", servers: ["nats://127.0.0.1:4222"] };
const newPorts = { 7101: 7201 };
const named = { id: "n1", members: { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } } };
const unnamed = { id: undefined, members: undefined, listen: { http: "127.0.0.1:8101" } };
const discovered = { ...unnamed, peers: "quorate.internal:7101", secret };

type Given = { env?: Record<string, string>; flags?: Unchecked; adapters?: Adapters };

function load(file: Unchecked, { env = {}, flags = {}, adapters = ours }: Given = {}) {
  const path = join(directory, "cluster.json");
  writeFileSync(path, JSON.stringify({ data: "data", ...named, ...file }));
  return loadConfig(path, flags, { env, adapters });
}

test.each<[Unchecked, Given]>([
  [{ newTransport: nats, sendOn: "new" }, {}],
  [{}, { flags: { newTransportType: "nats", newTransportServers: nats.servers, sendOn: "new" } }],
  [
    { newTransport: { type: "tcp", tls } },
    {
      env: {
        QUORATE_NEW_TRANSPORT: "nats",
        QUORATE_NEW_TRANSPORT_SERVERS: "nats://127.0.0.1:4222",
        QUORATE_SEND_ON: "new",
      },
    },
  ],
])("the file, flags and variables can each set the new transport: %#", async (file, given) => {
  const checked = load(file, given);
  expect(checked.config.newTransport).toEqual(nats);
  expect((await composeTransport(checked)).name).toBe("nats (also listening on tcp)");
});

const secured = { ...tcp, secret: [secret] };

test.each([
  [{ transport: tcp, newTransport: nats }, [secured, nats]],
  [{ transport: tcp, newTransport: nats, sendOn: "new" }, [secured, nats]],
  [{ transport: nats, newTransport: tcp }, [nats, secured]],
  [{ transport: tcp, newTransport: { ...tcp, tls }, newPorts }, [secured, { ...tcp, tls }]],
  [{ transport: { ...tcp, tls }, newTransport: tcp, newPorts }, [{ ...tcp, tls }, secured]],
  [
    { transport: { ...tcp, insecure: true }, newTransport: tcp, newPorts },
    [{ ...tcp, insecure: true }, secured],
  ],
])("the secret goes to the TCP transport that has no other protection: %#", (file, expected) => {
  const { config } = load(file, { env: { QUORATE_SECRET: secret } });
  expect([config.transport, config.newTransport]).toEqual(expected);
});

test.each([
  [{ transport: tcp, newTransport: nats }, "quorate.internal:7101"],
  [{ transport: tcp, newTransport: nats, sendOn: "new" }, undefined],
  [{ transport: nats, newTransport: tcp }, undefined],
  [{ transport: nats, newTransport: tcp, sendOn: "new" }, "quorate.internal:7101"],
])("a node discovers on the transport that it sends on, and keeps its port: %#", (file, names) => {
  const { config } = load({ ...discovered, ...file });
  expect(config.peers?.names).toBe(names);
  expect(config.listen.peer).toEqual({ host: "::", port: 7101 });
});

test("a broker's TLS doesn't make unprotected TCP listen beyond loopback", () => {
  const file = { ...unnamed, peers: ["127.0.0.1:7101"], transport: { ...nats, tls } };
  expect(load({ ...file, newTransport: tcp }).config.listen.peer?.host).toBe("127.0.0.1");
});

test("a custom transport gets its own codec and ports, and is named after its type", async () => {
  const contexts: TransportContext[] = [];
  const codec = msgpackCodec();
  const create = (context: TransportContext) => {
    contexts.push(context);
    const { maxMessageBytes } = memoryNetwork().transport("n1");
    return { maxMessageBytes, async start() {}, setPeers() {}, send() {}, async close() {} };
  };
  const adapters = {
    ...ours,
    transports: { ...ours.transports, ws: { create } },
    codecs: { ...ours.codecs, own: () => codec },
  };
  const file = { newTransport: { type: "ws" }, newCodec: { type: "own" }, newPorts };
  const { name } = await composeTransport(load(file, { adapters }));
  expect(name).toBe("tcp (also listening on ws)");
  expect(contexts[0]?.codec).toBe(codec);
  expect(contexts[0]?.listen).toEqual({ host: "127.0.0.1", port: 7201 });
});

const remote = { n1: { peer: "10.0.0.1:7101", http: "127.0.0.1:8101" } };
const otherBroker = { ...nats, subjectPrefix: "other" };

test.each<[Unchecked, RegExp]>([
  [{ sendOn: "new" }, /sendOn: has no effect without `newTransport`/],
  [{ newCodec: { type: "msgpack" } }, /newCodec: has no effect/],
  [{ newPorts }, /newPorts: has no effect/],
  [{ newTransport: nats, newPorts }, /newPorts: has no effect/],
  [{ newTransport: nats, sendOn: "nats" }, /sendOn: "nats" is not a valid value/],
  [{ newTransport: { servers: nats.servers } }, /newTransport.type: required key is missing/],
  [{ newTransport: { type: "nat" } }, /newTransport.type: unknown type "nat"/],
  [{ newTransport: { ...nats, secret } }, /newTransport: unknown key "secret"/],
  [{ newTransport: { ...tcp, tls } }, /needs a replacement for 7101/],
  [{ newTransport: tcp, newPorts: { 7101: 70_000 } }, /must be at most 65535/],
  [{ transport: nats, newTransport: nats }, /is the same as `transport`/],
  [{ transport: nats, newTransport: otherBroker, secret }, /only protected by the broker/],
  [{ transport: nats, newTransport: tcp, members: remote }, /`secret` option is required/],
  [{ newTransport: nats, sendOn: "new", members: remote }, /`secret` option is required/],
  [{ ...unnamed, transport: nats, newTransport: tcp }, /listen.peer: required/],
  [{ ...discovered, newTransport: { ...tcp, tls }, newPorts }, /newTransport.tls: can't be/],
])("a mistake is rejected: %#", (file, message) => {
  expect(() => load(file)).toThrow(message);
});

test("a misspelled QUORATE_PEERS is refused", () => {
  const env = { QUORATE_PEER: "quorate.internal:7101" };
  expect(() => load({ ...unnamed, transport: nats }, { env })).toThrow("QUORATE_PEER is set");
});

test("a path in the config file can't contain ${id}", () => {
  expect(() => load({ data: "data/${id}" })).toThrow("contains a variable");
});
