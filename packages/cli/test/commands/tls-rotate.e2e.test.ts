// `quorate tls rotate` against fake nodes. Each test chooses the folder whose files a node has
// loaded.

import { X509Certificate } from "node:crypto";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createCredentials } from "@quorate/connection/certificates";
import { FakeService } from "@quorate/server/fixtures";
import { Authority } from "@quorate/testkit/certificates";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";
import { run } from "../support/run.ts";
import forge from "node-forge";

const ids = ["n1", "n2", "n3"];
let directory = "";
const read = (name: string): string => readFileSync(join(directory, name), "utf8");
const certificate = (name: string) => new X509Certificate(read(name));
const initFlags = "--cluster demo --nodes n1 --hosts a.test,::1 --clients shop".split(" ");
const init = (folder: string) => run(["tls", "init", "--directory", folder, ...initFlags], {});

beforeEach(async () => {
  directory = temporaryDirectory();
  await init(join(directory, "tls"));
  cpSync(join(directory, "tls"), join(directory, "old"), { recursive: true });
});

/** Runs the command. Node `i` reports the certificates that are in `folders[i]` at each request. */
function rotate(folders: readonly string[], ...flags: readonly string[]) {
  const fetch = async (url: string, request: RequestInit): Promise<Response> => {
    const position = Number(new URL(url).port) - 8101;
    const folder = folders[position];
    const texts = {
      ca: read(`${folder}/ca.pem`),
      cert: read(`${folder}/n1.pem`),
      key: read(`${folder}/n1-key.pem`),
    };
    const service = new FakeService({ id: `n${position + 1}` });
    service.monitor.certificates.set(
      "peer",
      createCredentials(texts, { sources: texts, uses: [] }).loaded,
    );
    return await service.handle(new Request(url, request));
  };
  const env = { QUORATE_ENDPOINTS: "127.0.0.1:8101" };
  return run(
    ["tls", "rotate", "--directory", join(directory, "tls"), ...flags],
    {},
    { env, fetch },
  );
}

const everywhere = (folder: string) => ids.map(() => folder);

test("the authority and a node's certificate need not be the first ones in their files", async () => {
  const other = new Authority("Other").pem;
  writeFileSync(join(directory, "tls/ca.pem"), other + read("old/ca.pem"));
  writeFileSync(join(directory, "tls/n1.pem"), read("old/ca.pem") + read("old/n1.pem"));
  expect(await rotate(everywhere("tls"))).toMatchObject({ exitCode: 0 });
  expect(certificate("tls/n1.pem").verify(certificate("tls/ca.pem").publicKey)).toBe(true);
  expect(read("tls/ca.pem")).toContain(String(new X509Certificate(other)));
  expect(read("tls/ca.pem")).not.toContain(String(certificate("old/ca.pem")));
});

test("nodes and clients get certificates of a new authority with the same names, and the old one is gone", async () => {
  const copy = `cp -R ${directory}/tls/. ${directory}/nodes`;
  expect(await rotate(everywhere("nodes"), "--copy", copy)).toMatchObject({ exitCode: 0 });
  const authority = certificate("tls/ca.pem");
  expect(authority.subject).not.toBe(certificate("old/ca.pem").subject);
  expect(read("tls/ca.pem")).toBe(String(authority));
  for (const name of ["n1.pem", "client-shop.pem"]) {
    const { subject, subjectAltName, keyUsage } = certificate(`old/${name}`);
    const now = certificate(`tls/${name}`);
    expect([now.subject, now.subjectAltName, now.keyUsage]).toEqual([
      subject,
      subjectAltName,
      keyUsage,
    ]);
    expect(now.verify(authority.publicKey)).toBe(true);
  }
  expect(readdirSync(join(directory, "tls"))).toEqual(readdirSync(join(directory, "old")));
  expect(await init(join(directory, "tls"))).toMatchObject({ exitCode: 0 });
});

test("a certificate without a subject is replaced by one without a subject", async () => {
  const file = join(directory, "tls/n1.pem");
  const nameless = forge.pki.certificateFromPem(read("tls/n1.pem"));
  nameless.setSubject([]);
  nameless.sign(forge.pki.privateKeyFromPem(read("tls/ca-key.pem")), forge.md.sha256.create());
  writeFileSync(file, forge.pki.certificateToPem(nameless));
  expect(await rotate(everywhere("tls"))).toMatchObject({ exitCode: 0 });
  const now = certificate("tls/n1.pem");
  expect([now.subject, now.subjectAltName]).toEqual(["", certificate("old/n1.pem").subjectAltName]);
  expect(now.verify(certificate("tls/ca.pem").publicKey)).toBe(true);
  // RFC 5280 4.2.1.6.
  expect(forge.pki.certificateFromPem(String(now)).getExtension("subjectAltName")).toMatchObject({
    critical: true,
  });
});

test("a certificate for HTTPS that names no node keeps its hosts and its uses", async () => {
  const https = forge.pki.certificateFromPem(read("tls/n1.pem"));
  https.setExtensions([
    { name: "extKeyUsage", serverAuth: true, clientAuth: true },
    { name: "subjectAltName", altNames: [{ type: 2, value: "a.test" }] },
  ]);
  https.sign(forge.pki.privateKeyFromPem(read("tls/ca-key.pem")), forge.md.sha256.create());
  writeFileSync(join(directory, "tls/https.pem"), forge.pki.certificateToPem(https));
  cpSync(join(directory, "tls/n1-key.pem"), join(directory, "tls/https-key.pem"));
  expect(await rotate(everywhere("tls"))).toMatchObject({ exitCode: 0 });
  const now = certificate("tls/https.pem");
  expect([now.subjectAltName, now.keyUsage]).toEqual([
    "DNS:a.test",
    certificate("old/n1.pem").keyUsage,
  ]);
});

test("each step waits for every member, and a repeated command continues with the same authority", async () => {
  const stuckAt = async (folder: string) =>
    (await rotate(["tls", "tls", folder], "--timeout-ms", "300")).stderr;
  const keep = (folder: string) =>
    cpSync(join(directory, "tls"), join(directory, folder), { recursive: true });
  expect(await stuckAt("old")).toMatch(/300 ms .* trusts the new CA\. Node "n3" hasn't loaded/);
  expect(read("tls/n1.pem")).toBe(read("old/n1.pem"));
  keep("first");
  expect(await stuckAt("first")).toContain(
    "until every node presents a certificate signed by the new CA",
  );
  expect(read("tls/ca.pem")).toBe(read("first/ca.pem"));
  keep("second");
  expect(await stuckAt("second")).toContain("until every node rejects the old CA");
  expect((await rotate(everywhere("tls"), "--until", "1")).stdout).toContain(
    "run this command again",
  );
  expect(read("tls/ca.pem")).not.toContain(String(certificate("old/ca.pem")));
  expect(await rotate(everywhere("tls"))).toMatchObject({ exitCode: 0 });
  expect(read("tls/n1.pem")).toBe(read("second/n1.pem"));
});

test("no certificate is replaced if the endpoints belong to a cluster of another authority, or the copy fails", async () => {
  await init(join(directory, "other"));
  expect(await rotate(everywhere("other"), "--timeout-ms", "300")).toMatchObject({ exitCode: 1 });
  expect(await rotate(everywhere("tls"), "--copy", "exit 7")).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining("`--copy` command exited with 7"),
  });
  expect(read("tls/n1.pem")).toBe(read("old/n1.pem"));
});
