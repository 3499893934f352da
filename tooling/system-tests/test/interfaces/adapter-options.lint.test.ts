// Every adapter rejects an unknown option, because a misspelled option would otherwise be ignored.
// Transports also say what to pass if their options or codec are missing.

import { s3Archive } from "@quorate/archive-s3";
import { jsonCodec } from "@quorate/codec-json";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { systemClock } from "@quorate/contracts";
import { faultyNetwork, memoryNetwork } from "@quorate/memory";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";
import { nats } from "@quorate/transport-nats";
import { tcp, tcpTransport } from "@quorate/transport-tcp";
import { expect, test } from "vitest";

const typo: object = { typo: 1 };
const codec = msgpackCodec();
const store = { directory: "unused", ...typo };
const overNats = (more: object) => () => nats({ servers: "localhost", codec, ...more });
const overTcp = (more: object) => () => tcp({ codec, ...more })("127.0.0.1:7100");

test.each<[string, () => unknown]>([
  ["s3Archive", () => s3Archive({ bucket: "shop", ...typo })],
  ["the URL of s3Archive", () => s3Archive("s3://shop?typo=1")],
  ["jsonCodec", () => jsonCodec(typo)],
  ["msgpackCodec", () => msgpackCodec(typo)],
  ["memoryNetwork", () => memoryNetwork(typo)],
  ["faultyNetwork", () => faultyNetwork({ clock: systemClock, ...typo })],
  ["fileLogStorage", () => fileLogStorage(store)],
  ["fileSnapshotStore", () => fileSnapshotStore(store)],
  ["sqliteLogStorage", () => sqliteLogStorage(store)],
  ["sqliteSnapshotStore", () => sqliteSnapshotStore(store)],
  ["nats", overNats(typo)],
  ["limits of NATS", overNats({ limits: typo })],
  ["timeouts of NATS", overNats({ timeouts: typo })],
  ["reconnect of NATS", overNats({ reconnect: typo })],
  ["tcp", overTcp(typo)],
  ["limits of TCP", overTcp({ limits: typo })],
  ["timeouts of TCP", overTcp({ timeouts: typo })],
  ["backoff of TCP", overTcp({ backoff: typo })],
  ["tls of TCP", overTcp({ tls: typo })],
])("%s rejects an unknown option", (_, create) => {
  expect(create).toThrow('not "typo"');
});

test("nats rejects options that an open connection would ignore", () => {
  const connection = { publish() {}, subscribe() {} };
  expect(overNats({ connection, servers: undefined, tls: {} })).toThrow(
    "`tls` can't be combined with `connection`",
  );
});

test.each<[string, (options: never) => unknown, unknown]>([
  ["tcp", tcp, undefined],
  ["tcp", tcp, {}],
  ["tcp", tcp, "127.0.0.1:7100"],
  ["tcp", tcp, { codec: "msgpack" }],
  ["tcp", tcp, { codec: msgpackCodec }],
  ["tcpTransport", tcpTransport, undefined],
  ["tcpTransport", tcpTransport, {}],
  ["nats", nats, undefined],
  ["nats", nats, { servers: "localhost", codec: "msgpack" }],
  ["nats", nats, { servers: "localhost", codec: msgpackCodec }],
])("%s shows how to pass a codec (case %#)", (_, create, options) => {
  const hint = expect.stringContaining("msgpackCodec(");
  expect(() => Reflect.apply(create, undefined, [options])).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", hint }),
  );
});
