// Unit tests of the outbox, the log of rejections and the options.

import { plainCodec } from "@quorate/conformance";
import { describe, expect, test } from "vitest";
import { tcpTransport } from "../src/index.ts";
import { Outbox } from "../src/lane-link.ts";
import { RejectionLog } from "../src/listener.ts";

const header = new Uint8Array(20);

describe("outbox", () => {
  test("accepts frames that fit, and stays unchanged if a frame does not fit", () => {
    const outbox = new Outbox(100);
    expect(outbox.push(header, new Uint8Array(100))).toBe(true);
    expect(outbox.push(header, new Uint8Array(1))).toBe(false);
    expect(outbox.bytes).toBe(120);
  });

  test("joins many frames into one block", () => {
    const outbox = new Outbox(10_000);
    for (let byte = 1; byte <= 3; byte += 1) outbox.push(Uint8Array.of(0), Uint8Array.of(byte));
    expect([...(outbox.take(1000) ?? [])]).toEqual([0, 1, 0, 2, 0, 3]);
    expect(outbox.take(1000)).toBeUndefined();
    expect(outbox.bytes).toBe(0);
  });

  test("gives blocks of about the target size, in order, and a large piece by itself", () => {
    const outbox = new Outbox(100_000);
    outbox.push(Uint8Array.of(1), new Uint8Array(5000));
    outbox.push(Uint8Array.of(2), new Uint8Array(10));
    expect(outbox.take(1000)?.length).toBe(1);
    expect(outbox.take(1000)?.length).toBe(5000);
    expect(outbox.take(1000)?.length).toBe(11);
  });
});

describe("rejection log", () => {
  const failure = { code: "QUORATE_NODE_MISMATCH", reason: "peer", detail: "who?" };

  test("reports a rejection once per peer and reason, and again after the peer was accepted", () => {
    const log = new RejectionLog();
    expect([log.isNew("n2", failure), log.isNew("n2", failure), log.isNew("n3", failure)]).toEqual([
      true,
      false,
      true,
    ]);
    expect(log.isNew("n2", { ...failure, detail: "other" })).toBe(true);
    log.forget("n3");
    expect(log.isNew("n3", failure)).toBe(true);
  });

  test("forgets the oldest rejection when there are too many names", () => {
    const log = new RejectionLog();
    for (let count = 0; count <= 128; count += 1) log.isNew(`x${count}`, failure);
    expect([log.isNew("x128", failure), log.isNew("x0", failure)]).toEqual([false, true]);
  });
});

describe("options", () => {
  const good = { listen: { host: "127.0.0.1", port: 0 }, peers: {}, codec: plainCodec() };
  const files = { ca: "ca.pem", cert: "cert.pem", key: "key.pem" };
  test.each([
    ["listen.port", { listen: { host: "127.0.0.1", port: 65_536 } }],
    ["`listen` must include a host", { listen: { host: "", port: 0 } }],
    ["peers.n2.port", { peers: { n2: { host: "h", port: 0 } } }],
    ["codec.maxBytes", { codec: { ...plainCodec(), maxBytes: 65_536 } }],
    ["limits.maxMessageBytes", { limits: { maxMessageBytes: 1000 } }],
    ["limits.appendQueueBytes", { limits: { appendQueueBytes: 1000 } }],
    ["limits.maxConnections", { limits: { maxConnections: 1 } }],
    ["timeouts.idleMs", { timeouts: { keepAliveMs: 100, idleMs: 150 } }],
    ["backoff.maxMs", { backoff: { minMs: 100, maxMs: 50 } }],
    ["tls.reloadMs", { tls: { ...files, reloadMs: null as never } }],
    ["tls.expiryWarningDays", { tls: { ...files, expiryWarningDays: null as never } }],
    ["tls.wallClock", { tls: { ...files, wallClock: 0 as never } }],
  ])("names %s when it cannot work", (name, wrong) => {
    expect(() => tcpTransport({ ...good, ...wrong })).toThrow(
      expect.objectContaining({
        code: "QUORATE_OPTIONS_INVALID",
        message: expect.stringContaining(name),
      }),
    );
  });
});
