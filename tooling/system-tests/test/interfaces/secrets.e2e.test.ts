// A secret never appears in a library's errors, logs or status, whichever option or variable it's
// put in. The CLI has a test of its own.

import { join } from "node:path";
import { inspect } from "node:util";
import { s3Archive } from "@quorate/archive-s3";
import { connect } from "@quorate/client";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { serve } from "@quorate/server";
import { openDatabase } from "@quorate/sqlite";
import {
  recognizableSecrets,
  secretMark,
  secretTexts,
  secretValues,
} from "@quorate/testkit/marked-secrets";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { tcp, tcpTransport } from "@quorate/transport-tcp";
import { start } from "quorate";
import { startOptions } from "quorate/internal";
import { afterEach, expect, test, vi } from "vitest";

/** Passes a value where the types wouldn't allow it. */
type Use = (value: never) => unknown;

const codec = msgpackCodec();
const servers = "127.0.0.1:1";
const endpoints = ["https://127.0.0.1:1"];
const [port] = await findFreePorts(1);
const member = { id: "a", members: { a: `127.0.0.1:${port}` } };
/** This file can be read, so that loading continues to the next one. */
const readable = import.meta.filename;
const files = { ca: readable, cert: readable, key: readable };

const logged: unknown[] = [];
const log = (...fields: unknown[]) => void logged.push(fields);
const logger = { debug: log, info: log, warn: log, error: log };

afterEach(() => void vi.unstubAllEnvs());

async function startWith(options: object): Promise<unknown> {
  const node = await start({ state: {}, data: temporaryDirectory(), logger, ...options });
  const status = [node, node.raft.status(), node.raft.explain()];
  await node.close();
  return status;
}

async function serveWith(options: object): Promise<void> {
  await using node = await start({ state: {}, data: ":memory:", logger });
  await (await serve(node, { http: 0, ...options })).close();
}

async function connectWith(options: object): Promise<unknown> {
  const client = connect({ endpoints, ...options });
  await client.close();
  return client;
}

const overTcp = (options: object) =>
  startWith({ ...member, transport: tcp({ codec, ...options }) });
const overNats = (options: object) => nats({ servers, codec, ...options });
const archive = () => join(temporaryDirectory(), "archive");

/** Returns each line of the result, the error or the log that shows the secret. */
async function leaksOf(shapes: Readonly<Record<string, unknown>>, use: Use): Promise<string[]> {
  const outputs: unknown[] = [];
  for (const value of Object.values(shapes)) {
    try {
      outputs.push(await Reflect.apply(use, undefined, [value]));
    } catch (error) {
      outputs.push(error, JSON.stringify(error));
    }
  }
  const everything = { depth: null, maxStringLength: null, maxArrayLength: null };
  return inspect([outputs, logged.splice(0)], everything)
    .split("\n")
    .filter((line) => secretMark.test(line))
    .map((line) => line.slice(0, 200));
}

test("the options that the other tests build on are valid", async () => {
  const secret = secretTexts["base64 text"];

  await expect(startWith({ ...member, secret, worker: true })).resolves.toBeDefined();
  await expect(overTcp({ secret })).resolves.toBeDefined();
  await expect(startWith({ archive: archive(), archiveKey: "none" })).resolves.toBeDefined();
  await expect(connectWith({ token: secret })).resolves.toBeDefined();
  await expect(serveWith({})).resolves.toBeUndefined();
  expect(overNats({})).toBeDefined();
});

test("PEM text in place of a path gets an error that says so", async () => {
  const starting = overTcp({ tls: { ...files, key: secretTexts["PEM text"] } });

  await expect(starting).rejects.toThrow("tls.key can't be used: it must be the path of a file");
});

const tlsUses = ["ca", "cert", "key"].flatMap((name): [string, Use][] => [
  [`tcp's tls.${name}`, (value) => overTcp({ tls: { ...files, [name]: value } })],
  [`nats's tls.${name}`, (value) => overNats({ tls: { [name]: value } })],
  [`nats's tls.${name}File`, (value) => overNats({ tls: { [`${name}File`]: value } })],
  [`connect's tls.${name}`, (value) => connectWith({ tls: { [name]: value } })],
  [
    `serve's http.tls.${name}`,
    (value) =>
      serveWith({ http: { host: "127.0.0.1", port: 0, tls: { ...files, [name]: value } } }),
  ],
]);

test.each<[string, Use]>([
  ...tlsUses,
  ["the argument of start", (value) => start(value)],
  ["the argument of openDatabase", (value) => openDatabase(value)],
  ["the argument of tcp", (value) => tcp(value)],
  ["the argument of tcpTransport", (value) => tcpTransport(value)],
  ["the argument of nats", (value) => nats(value)],
  ["the argument of s3Archive", (value) => s3Archive(value)],
  ["the argument of connect", (value) => connect(value)],
  ["the first argument of serve", (value) => serve(value, {})],
  ["secret", (secret) => startWith({ ...member, secret })],
  ["secret, in a worker", (secret) => startWith({ ...member, secret, worker: true })],
  ["a misspelled option", (secrte) => startWith({ secrte })],
  ["archiveKey", (archiveKey) => startWith({ archive: archive(), archiveKey })],
  ["archiveKeyFile", (archiveKeyFile) => startWith({ archive: archive(), archiveKeyFile })],
  ["admin.access", (access) => startWith({ admin: { port: 0, access } })],
  ["transport", (transport) => startWith({ ...member, transport })],
  ["tcp's secret", (secret) => overTcp({ secret })],
  ["tcp's tls", (tls) => overTcp({ tls })],
  [
    "tcp's tls.key, in a worker",
    (key) =>
      startWith({ ...member, worker: true, transport: tcp({ codec, tls: { ...files, key } }) }),
  ],
  ["nats's credentialsFile", (credentialsFile) => overNats({ credentialsFile })],
  ["nats's authenticator", (authenticator) => overNats({ authenticator })],
  ["nats's connection", (connection) => overNats({ connection })],
  ["nats's tls", (tls) => overNats({ tls })],
  [
    "a password for nats",
    (pass: string) => overNats({ servers: `nats://ann:${pass}@${servers}/x` }),
  ],
  ["S3's credentials", (credentials) => s3Archive({ bucket: "shop", credentials })],
  [
    "S3's secretAccessKey",
    (secretAccessKey) =>
      s3Archive({ bucket: "shop", credentials: { accessKeyId: "id", secretAccessKey } }),
  ],
  ["a password in an S3 URL", (key: string) => s3Archive(`s3://id:${key}@shop`)],
  [
    "a password in an S3 endpoint",
    (key: string) => s3Archive(`s3://shop?endpoint=http://a:${key}@${servers}`),
  ],
  ["connect's token", (token) => connectWith({ token })],
  ["the result of connect's token", (token) => connectWith({ token: () => token })],
  ["connect's tls", (tls) => connectWith({ tls })],
  ["connect's endpoints", (value) => connectWith({ endpoints: [value] })],
  [
    "a password in an endpoint",
    (key: string) => connectWith({ endpoints: [`tcp://a:${key}@127.0.0.1`] }),
  ],
  [
    "a token in an endpoint",
    (key: string) => connectWith({ endpoints: [`${endpoints[0]}?token=${key}`] }),
  ],
  ["access", (access) => serveWith({ access })],
  ["access.tokens", (tokens) => serveWith({ access: { tokens } })],
  ["a hash", (hash) => serveWith({ access: { tokens: [{ name: "a", role: "read", hash }] } })],
  ["serve's client.tls", (tls) => serveWith({ client: { host: "127.0.0.1", port: 0, tls } })],
])("a secret in %s stays hidden", async (_, use) => {
  expect(await leaksOf(secretValues, use)).toEqual([]);
});

test.each([
  ["QUORATE_SECRET", () => member],
  ["QUORATE_ARCHIVE_KEY", () => ({ archive: archive() })],
  ["QUORATE_ARCHIVE_KEY_FILE", () => ({ archive: archive() })],
])("a secret in %s stays hidden", async (variable, options) => {
  const leaks = await leaksOf(secretTexts, (text) => {
    vi.stubEnv(variable, text);
    return startWith(options());
  });

  expect(leaks).toEqual([]);
});

test("a password in a malformed AWS_ENDPOINT_URL stays hidden", async () => {
  const credentials = { accessKeyId: "id", secretAccessKey: "key" };
  const leaks = await leaksOf({ password: secretTexts["a password"] }, (password: string) => {
    vi.stubEnv("AWS_ENDPOINT_URL_S3", undefined);
    vi.stubEnv("AWS_ENDPOINT_URL", `ann:${password}@${servers}`);
    return s3Archive({ bucket: "shop", region: "eu-west-1", credentials }).delete("a");
  });

  expect(leaks).toEqual([]);
});

/** These options accept any text, which then becomes a name. */
const freeText = ["cluster", "id", "version", "data"];
const otherOptions = Object.keys(startOptions).filter((name) => !freeText.includes(name));

test.each(otherOptions)("a key or password in %s stays hidden", async (name) => {
  expect(await leaksOf(recognizableSecrets, (value) => startWith({ [name]: value }))).toEqual([]);
});

test.each<[string, object]>([
  ["name", { ["x".repeat(2 ** 20)]: 1 }],
  ["value", { raft: { heartbeatMs: "x ".repeat(2 ** 20) } }],
  ["list", { raft: { electionTimeoutMs: Array.from({ length: 2 ** 20 }, () => 1) } }],
  ["member ID", { id: "a", members: { ["x ".repeat(2 ** 20)]: 5 } }],
])("an error doesn't repeat a huge %s", async (_, options) => {
  const error = await startWith(options).catch((thrown: unknown) => thrown);

  expect(error).toMatchObject({ code: "QUORATE_OPTIONS_INVALID" });
  expect(inspect(error, { maxStringLength: null }).length).toBeLessThan(20_000);
});
