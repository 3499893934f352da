// Only servers with the shared secret are accepted. Others learn no names, and the secret never
// appears in errors or logs.

import { once } from "node:events";
import { connect, createServer } from "node:tls";
import { inspect } from "node:util";
import { plainCodec } from "@quorate/conformance";
import { eventually } from "@quorate/testkit/eventually";
import { describe, expect, test } from "vitest";
import { tcp, type TcpSecret } from "../src/index.ts";
import { Authority } from "./authority.ts";
import { helloBytes } from "./raw-peer.ts";
import { type Actor, addressOf, beat, discoveryOf, eventOf, Stage } from "./stage.ts";

const oldSecret = "q0Jm3m0o8T1xw7cJxk3c+0y5m6v1r9/2b7u4S8d1eXA=";
const newSecret = "5c".repeat(32);
const mismatch = { code: "QUORATE_TLS_FAILED", details: { reason: "secretMismatch" } };

function identify(from: Actor, to: Actor) {
  return discoveryOf(from).identify(`127.0.0.1:${addressOf(to).port}`);
}

/** Sends a valid hello with these credentials. Returns the certificate and the whole response. */
async function intrude(to: Actor, credentials: { cert?: string; key?: string } = {}) {
  const socket = connect({ ...addressOf(to), rejectUnauthorized: false, ...credentials });
  await once(socket, "secureConnect");
  const certificate = socket.getPeerX509Certificate();
  socket.write(helloBytes());
  return { certificate, response: Buffer.concat(await socket.toArray()).toString() };
}

describe("servers", () => {
  test.each<[string, TcpSecret, TcpSecret]>([
    ["the first step of a rotation", oldSecret, [oldSecret, newSecret]],
    ["its second step", [oldSecret, newSecret], `${newSecret}, ${oldSecret}`],
    ["its third step", [newSecret, oldSecret], newSecret],
    ["the lines of a file", `${oldSecret}\n${newSecret}\n`, `${newSecret}\r\n${oldSecret}\r\n`],
    ["a list inside an array", [`${oldSecret},${newSecret},`], [newSecret, oldSecret]],
    ["one secret in two encodings", newSecret, `${Buffer.alloc(32, 0x5c).toString("base64")}\n`],
  ])("accept each other with %s", async (_title, first, second) => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: first });
    const n2 = await stage.start("n2", { secret: second });
    expect(await identify(n1, n2)).toMatchObject({ nodeId: "n2" });
    expect(await identify(n2, n1)).toMatchObject({ nodeId: "n1" });
  });

  test.each<[string, TcpSecret]>([
    ["different secrets", oldSecret],
    ["a skipped step of a rotation", [oldSecret, newSecret]],
  ])("reject each other with %s", async (_title, secret) => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret });
    const n2 = await stage.start("n2", { secret: newSecret });
    await expect(identify(n1, n2)).rejects.toMatchObject(mismatch);
    await expect(identify(n2, n1)).rejects.toMatchObject(mismatch);
  });

  test("with different secrets each report the cause once, and deliver nothing", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: oldSecret });
    const n2 = await stage.start("n2", { secret: newSecret });
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(eventOf(n2, "peerRejected")).toBeDefined());
    for (let count = 0; count < 5; count += 1) {
      await expect(identify(n1, n2)).rejects.toMatchObject(mismatch);
    }
    const failure = { code: mismatch.code, ...mismatch.details };
    expect(n1.events).toMatchObject([{ type: "peerUnreachable", ...failure, isRejection: true }]);
    expect(n2.events).toMatchObject([{ type: "peerRejected", ...failure }]);
    expect(n2.messages).toEqual([]);
  });

  test("derive the same certificate in every release", async () => {
    await using stage = new Stage();
    const { certificate } = await intrude(await stage.start("n1", { secret: newSecret }));
    expect(certificate?.fingerprint256).toMatch(/^67:0E:94:AD:BA:BA:8A:E8:CC:38:BB:BC:C3:C1:E0:F9/);
    expect(certificate?.verify(certificate.publicKey)).toBe(true);
  });
});

describe("without the secret", () => {
  const foreign = new Authority().issue({ uris: ["quorate://c-1/n2"] });

  test("a client learns no name, with any certificate", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: oldSecret });
    const { certificate } = await intrude(n1);
    const withCopy = { key: foreign.key, cert: `${foreign.cert}\n${certificate?.toString()}` };
    for (const credentials of [{}, foreign, withCopy]) {
      const { response } = await intrude(n1, credentials);
      expect(response).toContain(mismatch.details.reason);
      expect(response).not.toMatch(/c-1|n1/);
    }
    expect(certificate?.subject).toBe("CN=quorate");
    expect(certificate?.subjectAltName).toBeUndefined();
  });

  test("a node receives nothing", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: oldSecret });
    const received = Promise.withResolvers<unknown[]>();
    await using server = createServer(foreign, (socket) => received.resolve(socket.toArray()));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as { port: number };
    await expect(discoveryOf(n1).identify(`127.0.0.1:${port}`)).rejects.toMatchObject(mismatch);
    expect(await received.promise).toEqual([]);
  });

  test("a node in plain text is not identified, and identifies none", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: oldSecret });
    const n2 = await stage.start("n2");
    await expect(identify(n1, n2)).rejects.toThrow(/isn't using TLS.*secret/);
    await expect(identify(n2, n1)).rejects.toThrow(/may require a secret/);
  });

  test("a node in plain text and its peer both report a rejection", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { secret: oldSecret });
    const n2 = await stage.start("n2");
    n1.transport.send(beat("n1", "n2"));
    n2.transport.send(beat("n2", "n1"));
    await eventually(() =>
      expect([eventOf(n1, "peerUnreachable"), eventOf(n2, "peerUnreachable")]).toMatchObject([
        { code: "QUORATE_TLS_FAILED", reason: "required", isRejection: true },
        { code: "QUORATE_PEER_UNREACHABLE", isRejection: true },
      ]),
    );
  });
});

describe("the option", () => {
  const make = (options: object) => () => tcp({ codec: plainCodec(), ...options })("[::]:7100");

  test.each<[unknown, string]>([
    [undefined, "secret is undefined. Is the environment variable set?"],
    ["", "secret is empty"],
    [[], "secret is an empty list"],
    [[oldSecret, undefined], "secret[1] is undefined"],
    [Buffer.alloc(32), "secret must be a string"],
    ["hunter2", "the 7-character value"],
    [oldSecret + newSecret, "commas or newlines"],
    [newSecret.slice(2), "must be 32 random bytes"],
  ])("rejects %j with the command that creates a secret", (secret, problem) => {
    expect(make({ secret })).toThrow(problem);
    expect(make({ secret })).toThrow("openssl rand -base64 32");
    expect(make({ secret })).not.toThrow(/hunter2|5c5c|q0Jm/);
  });

  test("is rejected together with tls or insecure", () => {
    const tls = { ca: "a", cert: "b", key: "c" };
    expect(make({ secret: oldSecret, tls })).toThrow("`secret` and `tls`");
    expect(make({ secret: oldSecret, insecure: true })).toThrow(/`insecure` .* `secret`/);
  });

  test("is suggested for an address that is not a loopback address", () => {
    const hint = expect.stringContaining("`secret`");
    expect(make({})).toThrow(
      expect.objectContaining({
        code: "QUORATE_TLS_FAILED",
        details: { reason: "required" },
        hint,
      }),
    );
  });

  test("does not appear when a transport is inspected", async () => {
    await using stage = new Stage();
    const { transport } = await stage.start("n1", { secret: oldSecret });
    const shown = inspect(transport, { depth: null, showHidden: true, getters: true });
    expect(shown + JSON.stringify(transport)).not.toMatch(/q0Jm|PRIVATE/);
  });
});
