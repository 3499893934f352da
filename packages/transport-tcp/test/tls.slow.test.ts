// Mutual TLS. Both sides report why a certificate is rejected, and no hello is sent to an untrusted
// server.

import { connect as connectPlain } from "node:net";
import { connect } from "node:tls";
import { fullCodeOf } from "@quorate/contracts";
import { eventually } from "@quorate/testkit/eventually";
import { afterAll, describe, expect, test } from "vitest";
import { Authority, Files, type CertificateSpec } from "./authority.ts";
import { Caller } from "./tls-caller.ts";
import { addressOf, append, beat, eventOf, Stage } from "./stage.ts";

const authority = new Authority();
const stranger = new Authority("Another authority");
const opened: Files[] = [];
afterAll(() => {
  for (const files of opened) files[Symbol.dispose]();
});

/** The files of a server, as this authority made them. */
function filesOf(spec: CertificateSpec, { by = authority, trusting = authority.pem } = {}): Files {
  const files = new Files({ ca: trusting, ...by.issue(spec) });
  opened.push(files);
  return files;
}

function tlsOf(nodeId: string): { readonly tls: Files["paths"] } {
  return { tls: filesOf({ nodeId }).paths };
}

const brokenPem = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";

function misfit(): Files {
  return filled({ key: authority.issue().key });
}

function filled(changes: Partial<Files["paths"]>): Files {
  const files = filesOf({});
  files.write(changes);
  return files;
}

describe("nodes with certificates", () => {
  test("exchange messages on all lanes", async () => {
    await using stage = new Stage();
    const [n1, n2] = [await stage.start("n1", tlsOf("n1")), await stage.start("n2", tlsOf("n2"))];
    n1.transport.send(beat("n1", "n2"));
    n1.transport.send(append("n1", "n2", 300_000));
    await eventually(() => expect(n2.messages.length).toBe(2));
    expect(n2.messages).toContainEqual(append("n1", "n2", 300_000));
  });

  test("accept certificates that have alternative names and no subject", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", { tls: filesOf({ nodeId: "n1", name: "" }).paths });
    const n2 = await stage.start("n2", { tls: filesOf({ nodeId: "n2", name: "" }).paths });
    n1.transport.send(beat("n1", "n2"));
    await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2")]));
  });

  test("trust an intermediate authority that a trusted authority has signed", async () => {
    await using stage = new Stage();
    const between = new Authority("Department", authority);
    const files = filesOf({ nodeId: "n2" });
    const { cert, key } = between.issue({ nodeId: "n2" });
    files.write({ cert: cert + between.pem, key });
    const n1 = await stage.start("n1", tlsOf("n1"));
    const n2 = await stage.start("n2", { tls: files.paths });
    n1.transport.send(beat("n1", "n2"));
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect([n1.messages.length, n2.messages.length]).toEqual([1, 1]));
  });

  test("trust an intermediate authority whose root is not in the file", async () => {
    await using stage = new Stage();
    const between = new Authority("Department", authority);
    const tlsBy = (nodeId: string) => ({
      tls: filesOf({ nodeId }, { by: between, trusting: between.pem }).paths,
    });
    const [n1, n2] = [await stage.start("n1", tlsBy("n1")), await stage.start("n2", tlsBy("n2"))];
    n1.transport.send(beat("n1", "n2"));
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect([n1.messages.length, n2.messages.length]).toEqual([1, 1]));
  });

  test("show nothing of the messages on the wire", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", tlsOf("n1"));
    const socket = connectPlain(addressOf(n1));
    const chunks: Buffer[] = [];
    socket.on("data", (chunk: Buffer) => chunks.push(chunk));
    socket.on("error", () => {});
    socket.write("QRFT: is there anybody without TLS?");
    await eventually(() => expect(eventOf(n1, "garbageReceived")).toBeDefined());
    expect(eventOf(n1, "garbageReceived")?.detail).toMatch(/not a valid TLS 1.3 handshake/);
    expect(Buffer.concat(chunks).includes("c-1")).toBe(false);
    socket.destroy();
  });

  test("report their certificate and its expiry", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", tlsOf("n1"));
    expect(eventOf(n1, "certificateLoaded")?.fingerprint).toMatch(
      /^([0-9A-F]{2}:){31}[0-9A-F]{2}$/,
    );
    expect(n1.transport.certificate?.validUntilMs).toBeGreaterThan(Date.now());
  });

  test("accept only TLS 1.3", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", tlsOf("n1"));
    const socket = connect({ ...addressOf(n1), rejectUnauthorized: false, maxVersion: "TLSv1.2" });
    const failure = await new Promise<Error>((resolve) => {
      socket.once("error", resolve);
    });
    expect(String(failure)).toMatch(/protocol version|ECONNRESET/i);
  });
});

describe("a node is rejected", () => {
  test.each<[string, Files, string, RegExp]>([
    [
      "of another authority",
      filesOf({ nodeId: "n2" }, { by: stranger }),
      "QUORATE_TLS_FAILED/certificateRejected",
      /certificate was rejected/,
    ],
    [
      "that is another one",
      filesOf({ nodeId: "n3" }),
      "QUORATE_TLS_FAILED/certificateMismatch",
      /identifies .*n3; expected node "n2"/,
    ],
    [
      "of another cluster",
      filesOf({ nodeId: "n2", clusterName: "c-2" }),
      "QUORATE_TLS_FAILED/certificateMismatch",
      /c-2\/n2/,
    ],
    ["without a name", filesOf({ uris: [] }), "QUORATE_TLS_FAILED/certificateMismatch", /no node/],
    [
      "whose host name is made up to look like a name",
      filesOf({ uris: [], dnsNames: ["x, URI:quorate://c-1/n2, DNS:y"] }),
      "QUORATE_TLS_FAILED/certificateMismatch",
      /no node/,
    ],
    [
      "whose time is over",
      filesOf({ nodeId: "n2", validDays: [-9, -1] }),
      "QUORATE_TLS_FAILED/certificateRejected",
      /expired/i,
    ],
    [
      "whose certificate does not allow to dial others",
      filesOf({ nodeId: "n2", uses: ["serverAuth"] }),
      "QUORATE_TLS_FAILED/certificateRejected",
      /must include digitalSignature, serverAuth and clientAuth/,
    ],
    [
      "whose time has not come",
      filesOf({ nodeId: "n2", validDays: [1, 9] }),
      "QUORATE_TLS_FAILED/certificateRejected",
      /not.yet.valid/i,
    ],
  ])("%s: it hears why when it calls", async (_what, files, fullCode, detail) => {
    const [code = "", reason] = fullCode.split("/");
    await using stage = new Stage();
    const n1 = await stage.start("n1", tlsOf("n1"));
    await using forger = await Caller.dial(n1, files);
    await eventually(() => expect(forger.heard).toContain(`"code":"${code}","reason":"${reason}"`));
    expect(eventOf(n1, "peerRejected")).toMatchObject({ peer: "n2", code, reason });
    expect(eventOf(n1, "peerRejected")?.detail).toMatch(detail);
  });

  test("without a certificate, and it receives the reason", async () => {
    await using stage = new Stage();
    const n1 = await stage.start("n1", tlsOf("n1"));
    await using forger = await Caller.dial(n1, undefined);
    await eventually(() => expect(forger.heard).toContain('"reason":"certificateRejected"'));
    expect(eventOf(n1, "peerRejected")?.detail).toMatch(/"n2": .*didn't present a certificate/);
    expect(forger.heard).not.toContain("incarnation");
  });

  test("that presents the certificate of another node, before a hello is sent to it", async () => {
    await using stage = new Stage();
    const n3 = await stage.start("n3", tlsOf("n3"));
    const n1 = await stage.start("n1", { ...tlsOf("n1"), peers: { n2: addressOf(n3) } });
    await eventually(() =>
      expect(fullCodeOf(eventOf(n1, "peerUnreachable"))).toBe(
        "QUORATE_TLS_FAILED/certificateMismatch",
      ),
    );
    expect(eventOf(n1, "peerUnreachable")?.isRejection).toBe(true);
    expect(eventOf(n1, "peerUnreachable")?.detail).toMatch(
      /expecting node "n2": .* identifies .*n3/,
    );
    expect(n3.events.filter((event) => event.type === "peerRejected")).toEqual([]);
  });

  test("that has no TLS at all, on both sides", async () => {
    await using stage = new Stage();
    const [n1, n2] = [await stage.start("n1", tlsOf("n1")), await stage.start("n2")];
    n1.transport.send(beat("n1", "n2"));
    n2.transport.send(beat("n2", "n1"));
    await eventually(() => expect(eventOf(n1, "peerUnreachable")).toBeDefined());
    await eventually(() => expect(eventOf(n2, "peerUnreachable")).toBeDefined());
    expect([...n1.messages, ...n2.messages]).toEqual([]);
  });
});

test("a node with a valid certificate is accepted, even if it is not a peer", async () => {
  await using stage = new Stage();
  const n1 = await stage.start("n1", { ...tlsOf("n1"), peers: {} });
  await using caller = await Caller.dial(n1, filesOf({ nodeId: "n2" }));
  await eventually(() => expect(caller.heard).toContain('"incarnation":"n1-i"'));
});

describe("a node does not start", () => {
  test.each<[string, Files, string, RegExp]>([
    [
      "with the certificate of another one",
      filesOf({ nodeId: "n2" }),
      "QUORATE_TLS_FAILED/certificateMismatch",
      /this node is quorate:\/\/c-1\/n1/,
    ],
    ["with a key that does not fit", misfit(), "QUORATE_TLS_FAILED/unusable", /key doesn't match/],
    [
      "with a file that is none",
      filled({ cert: "nothing" }),
      "QUORATE_TLS_FAILED/unusable",
      /tls\.cert .* doesn't contain a certificate/,
    ],
    [
      "with a certificate that does not allow to dial others",
      filesOf({ uses: ["serverAuth"] }),
      "QUORATE_TLS_FAILED/unusable",
      /tls\.cert .* serverAuth and clientAuth.* missing clientAuth/,
    ],
    [
      "with a broken certificate",
      filled({ ca: brokenPem }),
      "QUORATE_TLS_FAILED/unusable",
      /tls\.ca .* can't be parsed/,
    ],
  ])("%s", async (_what, files, fullCode, message) => {
    const [code = "", reason] = fullCode.split("/");
    await using stage = new Stage();
    const starting = stage.start("n1", { tls: files.paths });
    await expect(starting).rejects.toMatchObject({
      code,
      details: { reason },
      message: expect.stringMatching(message),
    });
  });

  test("with a file that is missing", async () => {
    await using stage = new Stage();
    const tls = { ...filesOf({}).paths, key: "/nowhere/key.pem" };
    const starting = stage.start("n1", { tls });
    await expect(starting).rejects.toMatchObject({
      message: expect.stringMatching(/^tls\.key \(\/nowhere\/key\.pem\) .*ENOENT/),
    });
  });
});
