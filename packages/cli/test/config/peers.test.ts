// The keys for instances without names: peers, voters, secret and advertise.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { loadConfig } from "../../src/config/load.ts";
import { run } from "../support/run.ts";
import { adapters } from "../support/adapters.ts";

const directory = temporaryDirectory();

const OLD = "a1".repeat(32);
const NEW = `${"Zx".repeat(21)}Y=`;
const valid = {
  cluster: "c",
  peers: "app.internal:7101",
  voters: 3,
  secret: OLD,
  data: "d",
  listen: { http: "0.0.0.0:8101", client: "10.0.0.1:8201" },
  access: "open",
};
const tls = { ca: "a", cert: "c", key: "k" };

async function check(changes: object): Promise<string> {
  const file = join(directory, "cluster.json");
  writeFileSync(file, JSON.stringify({ ...valid, ...changes }));
  const { stdout, stderr } = await run(["config", "check", file, "-o", "json"], {});
  return stdout + stderr;
}

test("a node listens at the port of peers, and advertises the ports at which it listens", () => {
  expect(checkConfig(valid, "test").config).toMatchObject({
    listen: { peer: { host: "::", port: 7101 } },
    peers: { advertise: { http: "http://{host}:8101", client: "10.0.0.1:8201" } },
  });
});

test.each([valid.peers, undefined])("with NATS, a node uses no peers and no port: %s", (peers) => {
  const transport = { type: "nats", servers: ["tls://a"], subjectPrefix: "prod" };
  const { config } = checkConfig({ ...valid, peers, secret: undefined, transport }, "test", {
    adapters,
  });
  expect(config).toMatchObject({ listen: { peer: undefined }, peers: { names: undefined } });
});

test("variables give a name or a list of peers, and several secrets", () => {
  const env = {
    QUORATE_CLUSTER: "c",
    QUORATE_VOTERS: "1",
    QUORATE_DATA: "d",
    QUORATE_SECRET: `${OLD},${NEW}`,
    QUORATE_LISTEN_HTTP: "127.0.0.1:8101",
    QUORATE_CERT_FILE: "of another command",
  };
  const load = (peers: string) =>
    loadConfig(undefined, {}, { env: { ...env, QUORATE_PEERS: peers } });
  expect(load("a:1").config.peers?.names).toBe("a:1");
  expect(load('["a:1"]').config.peers?.names).toEqual(["a:1"]);
  expect(load("a:1,b:1").config.peers?.names).toEqual(["a:1", "b:1"]);
  expect(load("[::1]:1,[::2]:1").config.peers?.names).toEqual(["[::1]:1", "[::2]:1"]);
  expect(load("a:1").config.transport).toMatchObject({ secret: [OLD, NEW] });
  expect(load("a:1").warnings).toEqual([]);
});

test("a file has one secret on each line", () => {
  const secretFile = join(directory, "secret");
  writeFileSync(secretFile, `${NEW}\r\n${OLD}\n`);
  const { config } = checkConfig({ ...valid, secret: undefined, secretFile }, "test");
  expect(config.transport).toMatchObject({ secret: [NEW, OLD] });
});

test("a DNS name without bootstrapUntil bootstraps no cluster", async () => {
  expect(await check({})).toContain('"mayBootstrap":false');
});

test("a list without bootstrapUntil bootstraps a cluster only on loopback", async () => {
  expect(await check({ peers: ["10.0.0.1:7101", "10.0.0.2:7101"] })).toContain(
    '"mayBootstrap":false',
  );
  expect(await check({ peers: ["127.0.0.1:7101", "127.0.0.2:7101"] })).toContain(
    '"mayBootstrap":true',
  );
});

test.each([
  [{ id: "n1" }, "`peers` can't be combined with `id`"],
  [{ voters: 0 }, "voters must be a whole number of at least 1"],
  [{ peers: "app.internal" }, "peers must be host:port"],
  [{ peers: "0.0.0.0:7101" }, "peers must be host:port"],
  [{ peers: [] }, "peers must be a list of 1 to 64 addresses"],
  [{ peers: ["a:1", "a:2", "a:3"] }, "`peers` doesn't specify a single port"],
  [{ listen: undefined }, "listen.http: required key is missing"],
  [{ listen: { http: "127.0.0.1:0" } }, "which must not be 0"],
  [{ advertise: { http: "0.0.0.0:1" } }, `advertise.http: "0.0.0.0:1" isn't an address`],
  [{ access: undefined }, "access: required because"],
  [{ data: "data/{id}" }, "data: can't contain {id}"],
  [{ data: undefined }, "data: required key is missing"],
  [{ secret: undefined }, "`secret` option is required"],
  [{ secret: undefined, transport: { type: "tcp", tls } }, "tls: can't be combined with `peers`"],
  [{ transport: { type: "tcp", insecure: true } }, "`insecure` can't be combined with `secret`"],
  [{ transport: { type: "nats", servers: ["tls://a"] } }, "protected by the broker"],
  [{ secret: [OLD, "password"] }, "secret[1] must be 32 random bytes"],
  [{ secret: { first: OLD } }, "secret must be a non-empty string or an array"],
  [
    { secret: undefined, transport: { type: "nats", servers: ["tls://a"] } },
    "`subjectPrefix` is required",
  ],
  [{ secret: undefined, secretFile: OLD }, "secretFile: can't be read"],
  [{ transport: { type: "tcp", secret: OLD } }, "unknown key"],
])("%j is rejected, and the secret is not printed", async (changes, message) => {
  const output = await check(changes);
  expect(output).toContain(message);
  expect(output).not.toMatch(/a1a1|password"/);
});
