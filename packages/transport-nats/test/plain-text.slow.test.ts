// A non-loopback broker needs TLS or `insecure`. The tests only ever dial "broker.test", which
// doesn't count as a loopback address but is made to resolve to one.

import { wsconnect } from "@nats-io/transport-node";
import { plainCodec } from "@quorate/conformance";
import { Authority } from "@quorate/testkit/certificates";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { nats } from "../src/index.ts";
import { resolveToLoopback, tlsConfig } from "./host-names.ts";
import { eventsOf, Stage } from "./stage.ts";

const required = {
  code: "QUORATE_TLS_FAILED",
  details: { reason: "required" },
  hint: expect.stringMatching(/tls.*insecure/),
};
const named = { subjectPrefix: "raft" };
const common = { ...named, codec: plainCodec() };

test.each([
  [["nats://broker.test"]],
  [["broker.test:4222"]],
  [["nats://app:hunter2@192.0.2.1"]],
  [["nats://[2001:db8::1]"]],
  [["nats://localhost.broker.test"]],
  [["nats://127.0.0.1", "nats://broker.test"]],
])("%j is refused unless it has TLS or `insecure`", (servers) => {
  const message = expect.not.stringContaining("hunter2");
  const refusal = expect.objectContaining({ ...required, message });
  expect(() => nats({ ...common, servers })).toThrow(refusal);
  expect(() => nats({ ...common, servers, insecure: false })).toThrow(refusal);
  expect(nats({ ...common, servers, insecure: true }).warnings).toHaveLength(1);
  expect(nats({ ...common, servers, tls: {} }).warnings).toEqual([]);
});

test.each([{ servers: "tls://broker.test" }, { servers: "broker.test", tls: {} }])(
  "`insecure` can't be combined with %j",
  (options) => {
    expect(() => nats({ ...common, ...options, insecure: true })).toThrow("can't be combined");
  },
);

describe("with a broker", () => {
  beforeEach(skipWithoutNatsServer);
  beforeEach(resolveToLoopback);

  const remote = ({ broker }: Stage): string => `broker.test:${broker.port}`;

  test("`insecure` allows plain text and raises a condition", async () => {
    await using stage = await Stage.open();
    const n1 = await stage.start("n1", { ...named, servers: remote(stage), insecure: true });
    await stage.untilDelivered(n1, await stage.start("n2"));
    expect(eventsOf(n1, "condition")).toMatchObject([{ code: "QUORATE_PLAIN_TEXT" }]);
  });

  test("one tls:// URL stops the other brokers from being used without TLS", async () => {
    await using stage = await Stage.open();
    const n1 = await stage.start("n1", { ...named, servers: [remote(stage), "tls://127.0.0.1:1"] });
    const detail = expect.stringContaining("does not support 'tls'");
    await eventually(() => expect(eventsOf(n1, "brokerUnreachable")).toMatchObject([{ detail }]));
  });

  test("the application's unencrypted connection needs `insecure`", async () => {
    await using stage = await Stage.open();
    const connection = await stage.connect({ servers: remote(stage) });
    expect(() => nats({ ...common, connection })).toThrow(expect.objectContaining(required));
    const n1 = await stage.start("n1", { ...named, connection, insecure: true });
    await stage.untilDelivered(n1, await stage.start("n2"));
  });

  test("if TLS is optional, the application's connection must be using it", async () => {
    const authority = new Authority();
    await using stage = await Stage.open(
      `${tlsConfig(authority, "broker.test")}\nallow_non_tls: true`,
    );
    const options = { servers: remote(stage) };
    const plain = await stage.connect({ ...options, tls: null });
    expect(() => nats({ ...common, connection: plain })).toThrow(expect.objectContaining(required));
    const connection = await stage.connect({ ...options, tls: { ca: authority.pem } });
    const n1 = await stage.start("n1", { ...named, connection });
    await eventually(() => expect(n1.transport.isConnected).toBe(true));
  });

  /** Opens a WebSocket that's known by `url`, but really leads to a local port without TLS. */
  async function connectThroughProxy(url: string, port: number) {
    const wsFactory = async () => ({
      socket: new WebSocket(`ws://127.0.0.1:${port}`),
      encrypted: url.startsWith("wss:"),
    });
    const connection = await wsconnect({ servers: url, wsFactory });
    onTestFinished(() => connection.close());
    return connection;
  }

  test("a WebSocket's URL decides whether it's encrypted", async () => {
    const [port = 0] = await findFreePorts(1);
    await using _ = await Stage.open(`websocket { listen: "127.0.0.1:${port}", no_tls: true }`);
    const connection = await connectThroughProxy("wss://broker.test", port);
    expect(nats({ ...common, connection }).warnings).toEqual([]);

    const plain = await connectThroughProxy("ws://broker.test", port);
    Object.assign(plain.info ?? {}, { tls_required: true });
    expect(() => nats({ ...common, connection: plain })).toThrow(expect.objectContaining(required));
  });

  test("the transport fails if the application's connection moves to a remote broker", async () => {
    await using stage = await Stage.open();
    await using other = await Stage.open();
    const servers = [stage.broker.url, remote(other)];
    const patient = { maxReconnectAttempts: -1, reconnectTimeWait: 10 };
    const options = { servers, noRandomize: true, ...patient };
    const connection = await stage.connect(options);
    const n1 = await stage.start("n1", { ...named, connection });
    await stage.broker.kill();
    await eventually(() => {
      expect(eventsOf(n1, "transportFailed")).toMatchObject([{ error: required }]);
    });
    expect(n1.transport.isConnected).toBe(false);
  });
});
