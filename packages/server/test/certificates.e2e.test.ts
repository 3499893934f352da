// Certificates on real sockets: which clients are served, and for how long.
import { once } from "node:events";
import { connect as connectSocket, type TLSSocket } from "node:tls";
import { connect } from "@quorate/client";
import { helloFrame } from "@quorate/client/protocol";
import {
  encodeFrame,
  FrameReader,
  type FrameType,
  readRejection,
  type Rejection,
} from "@quorate/connection";
import type { CertificateSet } from "@quorate/connection/certificates";
import { fullCodeOf } from "@quorate/contracts";
import type { StateNode } from "@quorate/node";
import { Authority, type CertificateAndKey } from "@quorate/testkit/certificates";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { AccessControl } from "../src/access/access-control.ts";
import type { DisconnectedClient } from "../src/index.ts";
import { listenClients } from "../src/client-port/listener.ts";
import { hit, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

const [older, newer] = [new Authority("Older authority"), new Authority("Newer authority")];
const server = older.issue({ name: "server", ips: ["127.0.0.1"] });
const untrusted = "the client was rejected: its certificate is signed by an untrusted CA";
const dayMs = 24 * 60 * 60 * 1000;

let node: StateNode<Shop>;
beforeAll(async () => {
  node = await singleMember();
});
afterAll(() => node.close());

/** Serves clients over TLS, on a port that the system chose. */
async function serve(tls: CertificateSet, wallClock: () => number = Date.now) {
  const disconnected: DisconnectedClient[] = [];
  const onDisconnected = (client: DisconnectedClient) => disconnected.push(client);
  const options = { host: "127.0.0.1", port: 0, tls, onDisconnected };
  const listener = await listenClients(node, options, { access: new AccessControl(), wallClock });
  onTestFinished(() => listener.close(0));
  return { listener, disconnected, endpoint: `tls://127.0.0.1:${listener.address.port}` };
}

type Served = Awaited<ReturnType<typeof serve>>;

/** A client that shows each frame of its connection. */
class BareClient {
  readonly socket: TLSSocket;
  readonly received: FrameType[] = [];
  readonly closed: Promise<unknown>;
  rejection: Rejection | undefined;

  constructor(
    { listener }: Served,
    proof: Partial<CertificateAndKey> & { readonly session?: Buffer } = {},
  ) {
    this.socket = connectSocket({ ...listener.address, ca: older.pem, ...proof });
    onTestFinished(() => void this.socket.destroy());
    const reader = new FrameReader(
      { welcome: 1024, rejection: 1024, alive: 0 },
      (type, payload) => {
        this.received.push(type);
        if (type === "rejection") this.rejection = readRejection(payload);
      },
    );
    this.socket.on("data", (bytes: Buffer) => reader.push(bytes));
    this.socket.on("error", () => {});
    this.closed = once(this.socket, "close");
    this.socket.write(helloFrame());
  }

  /** Waits until the node has sent such a frame. */
  async receives(type: FrameType): Promise<void> {
    await vi.waitUntil(() => this.received.includes(type), { timeout: 60_000, interval: 5 });
  }
}

test("a client calls a server of an authority that it trusts, and not another one", async () => {
  const { endpoint } = await serve(server);
  await using client = connect<Shop>({ endpoints: [endpoint], tls: { ca: older.pem } });
  expect(await client.call.counters.add(hit)).toBeGreaterThan(0);
  await using other = connect<Shop>({ endpoints: [endpoint], timeoutMs: 200 });
  await expect(other.call.counters.add(hit)).rejects.toMatchObject({
    code: "QUORATE_UNREACHABLE",
    outcome: "none",
  });
});

test("a client trusts every authority in its text, also an intermediate one", async () => {
  const department = new Authority("Department", older);
  const { endpoint } = await serve(department.issue({ name: "server", ips: ["127.0.0.1"] }));
  await using client = connect<Shop>({
    endpoints: [endpoint],
    tls: { ca: newer.pem.trimEnd() + department.pem },
  });
  expect(await client.call.counters.add(hit)).toBeGreaterThan(0);
});

test("a client is not made with an authority that is cut off", () => {
  const tls = { ca: older.pem + newer.pem.slice(0, 500) };
  expect(() => connect({ endpoints: ["tls://127.0.0.1:1"], tls })).toThrow(
    /^tls\.ca can't be used: .* line \d+/,
  );
});

describe("a server that asks for certificates", () => {
  test("serves clients of its authorities, and sends the others the reason why they are rejected", async () => {
    const served = await serve({ ...server, ca: newer.pem });
    const tls = { ca: older.pem, ...newer.issue({ name: "client" }) };
    await using client = connect<Shop>({ endpoints: [served.endpoint], tls });
    expect(await client.call.counters.add(hit)).toBeGreaterThan(0);
    const [without, other] = [
      new BareClient(served),
      new BareClient(served, older.issue({ name: "other" })),
    ];
    await Promise.all([without.closed, other.closed]);
    expect(without.rejection).toMatchObject({
      code: "QUORATE_TLS_FAILED",
      reason: "certificateRejected",
      detail: "the client was rejected: it didn't present a certificate",
    });
    expect(other.rejection?.detail).toMatch(
      /^the client was rejected: its certificate was rejected: /,
    );
    expect(served.disconnected).toEqual([]);
  });

  test("is out of reach for a client without one, whose call has certainly no effect", async () => {
    const { endpoint } = await serve({ ...server, ca: older.pem });
    await using client = connect<Shop>({
      endpoints: [endpoint],
      tls: { ca: older.pem },
      timeoutMs: 200,
    });
    const rejected = {
      code: "QUORATE_UNREACHABLE",
      outcome: "none",
      message: expect.stringContaining("QUORATE_TLS_FAILED/certificateRejected"),
    };
    await expect(client.call.counters.add(hit)).rejects.toMatchObject(rejected);
  });

  test("disconnects clients whose authority is no longer trusted, and only those", async () => {
    const served = await serve({ ...server, ca: older.pem + newer.pem });
    const leaving = new BareClient(served, older.issue({ name: "leaving" }));
    const staying = new BareClient(served, newer.issue({ name: "staying" }));
    await Promise.all([leaving.receives("welcome"), staying.receives("welcome")]);
    served.listener.setTls({ ...server, ca: newer.pem });
    await leaving.closed;
    const rejection = {
      code: "QUORATE_TLS_FAILED",
      reason: "certificateRejected",
      detail: untrusted,
    };
    expect(leaving.rejection).toMatchObject(rejection);
    expect(served.disconnected).toEqual([
      { client: expect.stringMatching(/^127\.0\.0\.1:\d+$/), ...rejection },
    ]);
    staying.socket.write(encodeFrame("ping"));
    await staying.receives("alive");
  });

  test("does not accept another certificate in place of that of the client's own authority", async () => {
    const served = await serve({ ...server, ca: older.pem + newer.pem });
    const own = older.issue({ name: "leaving" });
    const other = newer.issue({ name: "Older authority" });
    const leaving = new BareClient(served, { ...own, cert: own.cert + other.cert });
    await leaving.receives("welcome");
    served.listener.setTls({ ...server, ca: newer.pem });
    await leaving.closed;
    expect(fullCodeOf(leaving.rejection)).toBe("QUORATE_TLS_FAILED/certificateRejected");
  });

  test("keeps all clients connected while the authorities are replaced step by step", async () => {
    const served = await serve({ ...server, ca: older.pem });
    const direct = new BareClient(served, older.issue({ name: "direct" }));
    const between = new Authority("Department", older);
    const { cert, key } = between.issue({ name: "indirect" });
    const indirect = new BareClient(served, { cert: cert + between.pem, key });
    await Promise.all([direct.receives("welcome"), indirect.receives("welcome")]);
    served.listener.setTls({ ...server, ca: older.pem + newer.pem });
    for (const client of [direct, indirect]) client.socket.write(encodeFrame("ping"));
    await Promise.all([direct.receives("alive"), indirect.receives("alive")]);
    expect(served.disconnected).toEqual([]);
  });

  test("does not let a client return by resuming an earlier TLS session", async () => {
    const served = await serve({ ...server, ca: older.pem });
    const proof = older.issue({ name: "leaving" });
    const before = new BareClient(served, proof);
    const [session] = await once(before.socket, "session");
    const again = new BareClient(served, { ...proof, session });
    await again.receives("welcome");
    expect(again.socket.isSessionReused()).toBe(false);
    served.listener.setTls({ ...server, ca: newer.pem });
    const late = new BareClient(served, { ...proof, session });
    await late.closed;
    expect(late.received).toEqual(["rejection"]);
  });

  test("disconnects a client whose certificate expires", async () => {
    let nowMs = Date.now();
    const served = await serve({ ...server, ca: older.pem }, () => nowMs);
    const ending = new BareClient(served, older.issue({ name: "ending", validDays: [-1, 1] }));
    const staying = new BareClient(served, older.issue({ name: "staying", validDays: [-1, 9] }));
    await Promise.all([ending.receives("welcome"), staying.receives("welcome")]);
    nowMs += 2 * dayMs;
    await ending.closed;
    expect(ending.rejection?.detail).toMatch(/: its certificate expired on /);
    expect(served.disconnected.map(({ detail }) => detail)).toEqual([ending.rejection?.detail]);
    staying.socket.write(encodeFrame("ping"));
    await staying.receives("alive");
  });
});

test("a port presents a renewed certificate of its bundle as soon as that is valid", async () => {
  const renewed = older.issue({ name: "renewed", key: server.key, validDays: [2, 900] });
  let nowMs = Date.now();
  const { listener } = await serve({ ...server, cert: server.cert + renewed.cert }, () => nowMs);
  const presented = async (): Promise<unknown> => {
    const socket = connectSocket({ ...listener.address, rejectUnauthorized: false });
    onTestFinished(() => void socket.destroy());
    await once(socket, "secureConnect");
    return socket.getPeerCertificate().subject.CN;
  };
  expect(await presented()).toBe("server");
  nowMs += 3 * dayMs;
  expect(await presented()).toBe("renewed");
});
