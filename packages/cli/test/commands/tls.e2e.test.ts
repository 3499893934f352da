// `quorate tls init` creates, adds and renews certificates.

import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { X509Certificate } from "node:crypto";
import { Authority } from "@quorate/testkit/certificates";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import forge from "node-forge";
import { beforeEach, describe, expect, test } from "vitest";
import { run } from "../support/run.ts";

const dayMs = 24 * 60 * 60 * 1000;
let directory = "";
beforeEach(() => {
  directory = temporaryDirectory();
});

const init = (...args: readonly string[]) =>
  run(["tls", "init", "--directory", directory, ...args], {});
const forDemo = (...args: readonly string[]) =>
  init("--cluster", "demo", "--nodes", "n1,n2", ...args);
const certificate = (name: string) => new X509Certificate(readFileSync(join(directory, name)));
const parsed = (name: string) => forge.pki.certificateFromPem(String(certificate(name)));

describe("quorate tls init", () => {
  test("creates an authority, and for each node a certificate that names cluster and node", async () => {
    const { exitCode, stdout } = await forDemo();
    expect(exitCode).toBe(0);
    expect(stdout).toContain(`"cert":"${join(directory, "n1.pem")}"`);
    const ca = certificate("ca.pem");
    const n1 = certificate("n1.pem");
    expect({ ca: ca.ca, signed: n1.verify(ca.publicKey), names: n1.subjectAltName }).toEqual({
      ca: true,
      signed: true,
      names: "URI:quorate://demo/n1",
    });
    expect(Date.parse(n1.validTo) - Date.now()).toBeGreaterThan(364 * dayMs);
  });

  test.each(["n1-key.pem", "client-app.pem"])("keeps an unrelated file named %s", async (name) => {
    writeFileSync(join(directory, name), "notes");
    const { exitCode, stderr } = await forDemo("--clients", "app", "--renew");
    expect(stderr).toContain(`${name}" already exists`);
    expect(exitCode).toBe(2);
    expect(readFileSync(join(directory, name), "utf8")).toBe("notes");
  });

  test("finds its authority after other authorities in ca.pem", async () => {
    await forDemo();
    const own = certificate("ca.pem");
    writeFileSync(join(directory, "ca.pem"), new Authority("Other").pem + String(own));
    expect(await forDemo("--renew")).toMatchObject({ exitCode: 0 });
    expect(certificate("n1.pem").checkIssued(own)).toBe(true);
  });

  test("gives each authority a unique name, and writes its key identifier into its certificates", async () => {
    await forDemo();
    const first = certificate("ca.pem");
    rmSync(join(directory, "ca.pem"));
    rmSync(join(directory, "ca-key.pem"));
    await forDemo("--renew");
    const second = certificate("ca.pem");
    const n1 = certificate("n1.pem");
    expect(second.subject).not.toBe(first.subject);
    // The encoded object identifiers of the two extensions. RFC 5280, 4.2.1.1 and 4.2.1.2.
    const subjectKey = Buffer.from("0603551d0e", "hex");
    const authorityKey = Buffer.from("0603551d23", "hex");
    const keyId = second.raw.subarray(second.raw.indexOf(subjectKey)).subarray(9, 29);
    expect(n1.raw.subarray(n1.raw.indexOf(authorityKey)).subarray(0, 40).includes(keyId)).toBe(
      true,
    );
  });

  test("writes names as UTF-8, because Go rejects an underscore in a PrintableString", async () => {
    await init("--cluster", "order_service", "--nodes", "n_1", "--clients", "my_app");
    const types = ["ca.pem", "n_1.pem", "client-my_app.pem"].flatMap((name) => {
      const { subject, issuer } = parsed(name);
      return [...subject.attributes, ...issuer.attributes].map((each) => each.valueTagClass);
    });
    expect(types).toEqual(Array(6).fill(forge.asn1.Type.UTF8));
  });

  test.each([
    ["order_service", forge.asn1.Type.PRINTABLESTRING],
    ["Müller 公司", forge.asn1.Type.UTF8],
  ])("names an existing authority called %s exactly as it names itself", async (value, type) => {
    await forDemo();
    const ca = parsed("ca.pem");
    // node-forge's types give `valueTagClass` the wrong enum.
    const attributes = [{ name: "commonName", value, valueTagClass: type as never }];
    ca.setSubject(attributes);
    ca.setIssuer(attributes);
    const key = forge.pki.privateKeyFromPem(readFileSync(join(directory, "ca-key.pem"), "utf8"));
    ca.sign(key, forge.md.sha256.create());
    writeFileSync(join(directory, "ca.pem"), forge.pki.certificateToPem(ca));

    expect(await forDemo("--renew")).toMatchObject({ exitCode: 0 });

    expect(parsed("n1.pem").issuer.attributes).toEqual(parsed("ca.pem").subject.attributes);
    expect(certificate("n1.pem").checkIssued(certificate("ca.pem"))).toBe(true);
  });

  test.each(["shop.", "shop..eu"])(
    "only accepts the cluster name %s, which Go can't parse, if the authority already exists",
    async (cluster) => {
      const { exitCode, stderr } = await init("--cluster", cluster, "--nodes", "n1");
      expect(stderr).toContain(`"${cluster}"`);
      expect({ exitCode, files: readdirSync(directory) }).toEqual({ exitCode: 2, files: [] });
      await forDemo();
      expect(await init("--cluster", cluster, "--nodes", "n3")).toMatchObject({ exitCode: 0 });
    },
  );

  test("makes the keys readable only by their owner", async () => {
    await forDemo();
    const modes = ["ca-key.pem", "n1-key.pem"].map(
      (name) => statSync(join(directory, name)).mode & 0o777,
    );
    expect(modes).toEqual([0o600, 0o600]);
  });

  test("keeps existing files in a second run, and signs a new node with the same authority", async () => {
    await forDemo();
    const before = [certificate("ca.pem").fingerprint256, certificate("n1.pem").fingerprint256];
    const { stdout } = await init("--cluster", "demo", "--nodes", "n1,n4", "-o", "json");
    expect([certificate("ca.pem").fingerprint256, certificate("n1.pem").fingerprint256]).toEqual(
      before,
    );
    expect(certificate("n4.pem").verify(certificate("ca.pem").publicKey)).toBe(true);
    expect(JSON.parse(stdout)).toMatchObject({
      schemaVersion: 1,
      isNewAuthority: false,
      nodes: [
        { id: "n1", isNew: false },
        { id: "n4", isNew: true },
      ],
    });
  });

  test("replaces certificates with --renew", async () => {
    await forDemo();
    const before = certificate("n1.pem").fingerprint256;
    await forDemo("--renew", "--days", "7");
    expect(certificate("n1.pem").fingerprint256).not.toBe(before);
    expect(Date.parse(certificate("n1.pem").validTo)).toBeLessThan(Date.now() + 8 * dayMs);
  });

  test("takes the names from a configuration", async () => {
    const config = join(directory, "n1.json");
    writeFileSync(config, JSON.stringify({ cluster: "orders", members: { a: {}, b: {} } }));
    expect((await init("--config", config)).exitCode).toBe(0);
    expect(certificate("b.pem").subjectAltName).toBe("URI:quorate://orders/b");
  });

  test.each<[string, readonly string[], RegExp]>([
    ["without names", [], /`--config FILE`, or .*`--cluster NAME`/],
    [
      "with a name that leads out of the folder",
      ["--cluster", "demo", "--nodes", "../n1"],
      /"\.\.\/n1" is not a valid name/,
    ],
    [
      "with an invalid number of days",
      ["--cluster", "demo", "--nodes", "n1", "--days", "0"],
      /--days.*from 1 to 3650/,
    ],
  ])("%s is a usage error", async (_what, args, message) => {
    const { exitCode, stderr } = await init(...args);
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(message);
  });

  test.each([
    ["--nodes", "ca"],
    ["--nodes", "CA-key"],
    ["--nodes", "ca-next"],
    ["--nodes", "n1,n1-key"],
    ["--nodes", "client-a", "--clients", "a"],
  ])("rejects names whose files would replace others: %s %s", async (...names) => {
    await forDemo();
    const key = () => readFileSync(join(directory, "ca-key.pem"), "utf8");
    const before = key();
    const { exitCode } = await init("--cluster", "demo", "--renew", ...names);
    expect({ exitCode, isKept: key() === before }).toEqual({ exitCode: 2, isKept: true });
  });

  test.each([
    ["n2-key.pem", []],
    ["n2-key.pem", ["--renew"]],
    ["client-shop-key.pem", ["--clients", "shop"]],
    ["client-shop.pem", ["--clients", "shop"]],
  ])("keeps a lone private key in %s with %j, and writes nothing", async (name, flags) => {
    const key = "-----BEGIN PRIVATE KEY-----\n-----BEGIN CERTIFICATE-----\n";
    writeFileSync(join(directory, name), key);
    expect(await forDemo(...flags)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(name),
    });
    expect(readdirSync(directory)).toEqual([name]);
    expect(readFileSync(join(directory, name), "utf8")).toBe(key);
  });

  test("rejects an authority without its key", async () => {
    await forDemo();
    rmSync(join(directory, "ca-key.pem"));
    const { exitCode, stderr } = await forDemo();
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(/QUORATE_TLS_FAILED\/unusable: .* one of them is missing/);
  });
});

describe("quorate tls init never drops or ignores a name", () => {
  const namesOf = (id: string) => certificate(`${id}.pem`).subjectAltName?.split(", ").slice(1);

  test("when it renews a certificate, replaces a lost key or is given a flag twice", async () => {
    const names = ["DNS:lb.example", "DNS:*.example", "IP Address:0:0:0:0:0:0:0:1"];
    await forDemo("--hosts", "lb.example", "--hosts", "*.example,::1");
    rmSync(join(directory, "n2-key.pem"));
    expect(await forDemo("--hosts", "LB.example,::1")).toMatchObject({ exitCode: 0 });
    expect(namesOf("n2")).toEqual(names);
    await forDemo("--renew", "--hosts", "new.example");
    expect(namesOf("n1")).toEqual([...names, "DNS:new.example"]);
  });

  test.each([
    [["--hosts", "new.example"], "doesn't include new.example"],
    [["--cluster", "renamed"], "doesn't include quorate://renamed/n1"],
    [["--renew", "--hosts", "a.example, b.example"], "is not a host name"],
    [["--renew", "--hosts", "a.example:8101"], "is not a host name"],
  ])("but fails without changing anything if it's given %j", async (args, message) => {
    await forDemo();
    const before = String(certificate("n1.pem"));
    const cluster = args.includes("--cluster") ? [] : ["--cluster", "demo"];
    const { exitCode, stderr } = await init(...cluster, "--nodes", "n1,n2", ...args);
    expect({ exitCode, stderr }).toEqual({ exitCode: 2, stderr: expect.stringContaining(message) });
    expect(String(certificate("n1.pem"))).toBe(before);
  });

  test("that the other nodes have when it adds a node", async () => {
    await forDemo("--hosts", "lb.example.");
    await forDemo("--nodes", "n3");
    expect(namesOf("n3")).toEqual(["DNS:lb.example"]);
  });

  test("that the config file advertises", async () => {
    const file = join(directory, "cluster.json");
    const advertise = { http: "https://lb.example:8101", client: "{host}:8201" };
    writeFileSync(file, JSON.stringify({ cluster: "demo", peers: "nodes:7101", advertise }));
    await init("--config", file);
    expect(namesOf("server")).toEqual(["DNS:lb.example"]);
  });
});
