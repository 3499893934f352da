// Unreachable peers. Each cause has its own description, each change of state emits one event, and
// the transport recovers.

import { createServer } from "node:net";
import { VirtualClock } from "@quorate/memory";
import { eventually } from "@quorate/testkit/eventually";
import { describe, expect, test, vi } from "vitest";
import { RawServer } from "./raw-peer.ts";
import { addressOf, beat, eventOf, Stage } from "./stage.ts";

/** Returns an address on which no process listens. */
async function freeAddress(): Promise<{ readonly host: string; readonly port: number }> {
  const server = await RawServer.listen("nobody");
  const { address } = server;
  await server[Symbol.asyncDispose]();
  return address;
}

describe("dialling", () => {
  test("a refused connection is reported once, however often it is retried", async () => {
    await using stage = new Stage();
    const address = await freeAddress();
    let attempts = 0;
    const lookUp = () => {
      attempts += 1;
      return address;
    };
    const n1 = await stage.start("n1", { peers: lookUp });
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(attempts).toBeGreaterThan(12));
    expect(n1.events).toEqual([
      {
        type: "peerUnreachable",
        peer: "n2",
        code: "QUORATE_PEER_UNREACHABLE",
        detail: expect.stringContaining(`"n2" at 127.0.0.1:${address.port} refused`),
      },
    ]);
  });

  test("a name that does not exist is reported as not found", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", {
      peers: { n2: { host: "no-such-host.invalid", port: 1 } },
      insecure: true,
    });
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(
      /"n2" at no-such-host\.invalid:1 .*hostname not found$/,
    );
  });

  test("a node that accepts and does not respond times out", async () => {
    await using stage = new Stage();
    await using silent = await RawServer.listen("n2");
    silent.respond = () => {};
    const clock = new VirtualClock();
    const n1 = await stage.start("n1", { peers: { n2: silent.address }, clock });
    await eventually(() =>
      expect(silent.connections.every((peer) => peer.count("hello") === 1)).toBe(true),
    );
    await eventually(() => expect(silent.connections.length).toBe(3));
    await eventually(() =>
      expect(silent.connections.map((peer) => peer.count("hello"))).toEqual([1, 1, 1]),
    );
    clock.runSync(4999);
    expect(n1.events).toEqual([]);
    clock.runSync(1);
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(
      /timed out: it accepted .* within 5000 ms/,
    );
  });

  test("a node of another protocol is reported as not understood", async () => {
    await using stage = new Stage();
    await using other = await RawServer.listen("n2");
    other.respond = (peer) => peer.socket.write("HTTP/1.1 400 Bad Request\r\n\r\n");
    const n1 = await stage.start("n1", { peers: { n2: other.address } });
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(
      /expecting node "n2".* invalid response/,
    );
  });

  test("an address that cannot be dialled is reported, and nothing throws", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { peers: () => ({ host: "127.0.0.1", port: 99_999 }) });
    n1.transport.send(beat("n1", "n2"));
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(/"n2" can't be dialled/);
  });

  test("an address beyond this machine is not dialled in plain text", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { peers: () => ({ host: "192.0.2.1", port: 7101 }) });
    n1.transport.send(beat("n1", "n2"));
    expect(eventOf(n1, "peerUnreachable")).toMatchObject({
      code: "QUORATE_TLS_FAILED",
      reason: "required",
      detail: expect.stringMatching(/"n2".* unencrypted .* 192\.0\.2\.1:7101/),
    });
  });

  test("a peer without an address is reported once", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1");
    for (let round = 0; round < 10; round += 1) n1.transport.send(beat("n1", "n2", round));
    expect(n1.events).toMatchObject([
      {
        code: "QUORATE_PEER_UNREACHABLE",
        detail: expect.stringMatching(/no known address.* "n2"/),
      },
    ]);
  });
});

describe("a peer's state", () => {
  test("is reported when it changes: unreachable, connected, disconnected, connected", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1");
    n1.transport.send(beat("n1", "n2"));
    const n2 = await stage.start("n2");
    await eventually(() => {
      n1.transport.send(beat("n1", "n2"));
      expect(eventOf(n1, "peerConnected")).toBeDefined();
    });
    await n2.transport.close();
    await eventually(() => expect(eventOf(n1, "peerDisconnected")).toBeDefined());
    await eventually(() => expect(n1.events.at(-1)?.type).toBe("peerUnreachable"));
    await stage.start("n2");
    await eventually(() => expect(n1.events.at(-1)?.type).toBe("peerConnected"));
    expect(n1.events.map((event) => event.type)).toEqual([
      "peerUnreachable",
      "peerConnected",
      "peerDisconnected",
      "peerUnreachable",
      "peerConnected",
    ]);
  });

  test("turns to connected at once when the peer dials us, however long the pause was to be", async () => {
    await using stage = new Stage();
    const address = await freeAddress();
    stage.tell("n2", address);
    const n1 = await stage.start("n1", { backoff: { minMs: 3_600_000, maxMs: 3_600_000 } });
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    const n2 = await stage.start("n2");
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect(eventOf(n1, "peerConnected")).toBeDefined());
  });

  test("is no longer checked a minute after the last message to an unlisted peer", async () => {
    await using stage = new Stage();
    const clock = new VirtualClock();
    let attempts = 0;
    const lookUp = () => {
      attempts += 1;
      return undefined;
    };
    const n1 = await stage.start("n1", { peers: lookUp, clock });
    n1.transport.send(beat("n1", "n2"));
    clock.runSync(59_000);
    const whileWanted = attempts;
    clock.runSync(2000);
    const atTheEnd = attempts;
    clock.runSync(600_000);
    expect(whileWanted).toBeGreaterThan(100);
    expect(attempts).toBe(atTheEnd);
    n1.transport.send(beat("n1", "n2"));
    expect(attempts).toBe(atTheEnd + 3);
  });
});

describe("listening", () => {
  test("on a port that stays in use fails with the remedy", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1");
    const clock = new VirtualClock();
    // The first pause outlasts the wait for the port.
    vi.spyOn(clock, "schedule").mockImplementationOnce((_atMs, wake) => {
      void clock.run(30_000).then(wake);
      return () => {};
    });
    const second = stage.start("n2", { listen: addressOf(n1), clock });
    await expect(second).rejects.toMatchObject({
      code: "QUORATE_ADDRESS_IN_USE",
      message: expect.stringMatching(`127.0.0.1:${addressOf(n1).port} .*\`listen\`.* in use`),
      hint: expect.stringContaining("different port"),
    });
  });

  test.each([
    ["an address of another machine", "192.0.2.1", /doesn't belong to this host/],
    ["a name that does not exist", "no-such-host.invalid", /hostname not found/],
  ])("on %s fails with its reason", async (_what, host, message) => {
    await using stage = new Stage();
    await expect(
      stage.start("n1", { listen: { host, port: 0 }, insecure: true }),
    ).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      details: { reason: "address" },
      message: expect.stringMatching(message),
    });
  });

  test.each([
    ["an address of all networks", { listen: { host: "0.0.0.0", port: 0 } }],
    ["an address of one network", { listen: { host: "192.0.2.1", port: 0 } }],
    ["a peer elsewhere", { peers: { n2: { host: "127.example.com", port: 1 } } }],
  ])("in plain text is rejected with %s", (_what, settings) => {
    const stage = new Stage();
    expect(() => stage.make(settings)).toThrow(
      expect.objectContaining({ code: "QUORATE_TLS_FAILED", details: { reason: "required" } }),
    );
  });

  test("with the option insecure emits a warning", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { insecure: true });
    expect(eventOf(n1, "condition")?.code).toBe("QUORATE_PLAIN_TEXT");
  });

  test("works once per transport", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1");
    const receiver = {
      identity: { clusterName: "c", nodeId: "n1", incarnation: "i" },
      onMessage: () => {},
      onEvent: () => {},
    };
    await expect(n1.transport.start(receiver)).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
  });

  test("that is interrupted by close leaves the port free", async () => {
    await using stage = new Stage();
    const { port } = await freeAddress();
    const transport = stage.make({ listen: { host: "localhost", port } });
    const starting = transport.start({
      identity: { clusterName: "c", nodeId: "n1", incarnation: "i" },
      onMessage: () => {},
      onEvent: () => {},
    });
    await Promise.allSettled([transport.close(), starting]);
    const server = createServer();
    await new Promise<void>((resolve) => {
      server.listen(port, "localhost", resolve);
    });
    expect(server.listening).toBe(true);
    await new Promise((resolve) => server.close(resolve));
  });
});
