// A flag or a variable swaps the transport, while the keys of the old transport stay in place.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { memoryNetwork } from "@quorate/memory";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import type { Adapters } from "../../src/adapters.ts";
import type { Unchecked } from "../../src/config/json.ts";
import { loadConfig } from "../../src/config/load.ts";
import { adapters as ours } from "../support/adapters.ts";

const create = () => memoryNetwork().transport("n1");
const adapters: Adapters = {
  ...ours,
  transports: { ...ours.transports, open: { create }, closed: { create, usesSecret: true } },
};
const directory = temporaryDirectory();
const secret = Buffer.alloc(32, "0123456789abcdefghijklmnopqrstuv").toString("base64");
const secretFile = join(directory, "secret");
writeFileSync(secretFile, secret);

const tls = { ca: "ca.pem", cert: "n1.pem", key: "n1.key" };
const tlsFlags = { transportTlsCa: tls.ca, transportTlsCert: tls.cert, transportTlsKey: tls.key };
const tlsVariables = {
  QUORATE_TRANSPORT_TLS_CA: tls.ca,
  QUORATE_TRANSPORT_TLS_CERT: tls.cert,
  QUORATE_TRANSPORT_TLS_KEY: tls.key,
};
const nats = { type: "nats", servers: ["nats://127.0.0.1:4222"] };
const natsFlags = { transportType: "nats", transportServers: nats.servers };

type Given = { file?: Unchecked; env?: Record<string, string>; flags?: Unchecked };

function load({ file = {}, env = {}, flags = {} }: Given) {
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  const path = join(directory, "cluster.json");
  writeFileSync(path, JSON.stringify({ id: "n1", data: "data", members, ...file }));
  const { config, warnings } = loadConfig(path, flags, { env, adapters });
  return { transport: config.transport, warnings };
}

const secrets: readonly [string, Given][] = [
  ["QUORATE_SECRET has no effect", { env: { QUORATE_SECRET: secret } }],
  ["QUORATE_SECRET_FILE has no effect", { env: { QUORATE_SECRET_FILE: secretFile } }],
  ["`secret` in the config file has no effect", { file: { secret } }],
  ["`secretFile` in the config file has no effect", { file: { secretFile } }],
];
const protections: readonly [string, Given][] = [
  ["in the config file: transport.tls", { file: { transport: { type: "tcp", tls } } }],
  [
    "in the config file: transport.insecure",
    { file: { transport: { type: "tcp", insecure: true } } },
  ],
  ["in the environment: transport.tls", { env: { QUORATE_TRANSPORT: "tcp", ...tlsVariables } }],
];

test.each(protections)("a swap to a broker warns: %s", (warning, given) => {
  const warnings = [expect.stringContaining(warning)];
  expect(load({ ...given, flags: natsFlags })).toEqual({ transport: nats, warnings });
});

test.each(protections)("a swap to a further row warns: %s", (warning, given) => {
  expect(load({ ...given, flags: { transportType: "open" } })).toEqual({
    transport: { type: "open" },
    warnings: [expect.stringContaining(warning)],
  });
});

test.each<[string, Given]>([
  ...secrets,
  [
    "`transport.insecure` in the config file has no effect",
    { file: { transport: { insecure: true } } },
  ],
])("a swap to TLS warns: %s", (warning, given) => {
  expect(load({ ...given, flags: tlsFlags })).toEqual({
    transport: { type: "tcp", tls },
    warnings: [expect.stringContaining(warning)],
  });
});

test.each(secrets)("a row with usesSecret receives the secret, where otherwise %s", (_, given) => {
  expect(load({ ...given, flags: { transportType: "closed" } })).toEqual({
    transport: { type: "closed", secret: [secret] },
    warnings: [],
  });
});

test.each(secrets)("a transport that wouldn't use the secret refuses it: %#", (_, given) => {
  const inFile = { ...given, file: { ...given.file, transport: nats } };
  const refusal = (message: string) =>
    expect.objectContaining({
      message: expect.stringContaining(message),
      hint: expect.stringContaining("unset QUORATE_SECRET"),
    });
  const ofBroker = refusal("only protected by the broker");
  expect(() => load(inFile)).toThrow(ofBroker);
  expect(() => load({ ...given, flags: natsFlags })).toThrow(ofBroker);
  expect(() => load({ ...given, flags: { ...natsFlags, ...tlsFlags } })).toThrow(ofBroker);
  const flags = { transportType: "open" };
  expect(() => load({ ...given, flags })).toThrow(refusal("doesn't use a secret"));
});

test.each<Given>([
  { file: { transport: { ...nats, insecure: true } } },
  { file: { transport: nats }, env: { QUORATE_TRANSPORT_INSECURE: "true" } },
  { flags: { ...natsFlags, transportInsecure: true } },
])("NATS receives `insecure` from the same places as TCP: %#", (given) => {
  expect(load(given).transport).toEqual({ ...nats, insecure: true });
});

test("certificates for a broker override its `insecure`", () => {
  expect(load({ file: { transport: { ...nats, insecure: true } }, flags: tlsFlags })).toEqual({
    transport: { ...nats, tls },
    warnings: [expect.stringContaining("`transport.insecure` in the config file has no effect")],
  });
});

test("the way back ignores the broker of the file, and uses the secret", () => {
  const given = { file: { transport: nats }, env: { QUORATE_SECRET: secret } };
  expect(load({ ...given, flags: { transportType: "tcp" } })).toEqual({
    transport: { type: "tcp", secret: [secret] },
    warnings: [expect.stringContaining("transport.servers")],
  });
});

test.each<Given>([
  { file: { transport: { ...nats, tls } }, flags: { transportType: "nats" } },
  { file: { transport: nats }, env: tlsVariables, flags: { transportType: "nats" } },
  {
    file: { transport: { type: "tcp" } },
    env: { QUORATE_TRANSPORT: "nats", ...tlsVariables },
    flags: natsFlags,
  },
  { flags: { ...natsFlags, ...tlsFlags } },
])("the certificates for a broker are kept: %#", (given) => {
  expect(load(given)).toEqual({ transport: { ...nats, tls }, warnings: [] });
});

test.each<[Given, object]>([
  [
    { env: tlsVariables, flags: natsFlags },
    { ...nats, tls },
  ],
  [
    { file: { transport: { type: "tcp" } }, env: tlsVariables, flags: natsFlags },
    { ...nats, tls },
  ],
  [
    {
      file: { transport: { tls, credentialsFile: "n1.creds", servers: nats.servers } },
      env: { QUORATE_TRANSPORT: "nats" },
    },
    { ...nats, tls, credentialsFile: "n1.creds" },
  ],
  [
    { file: { transport: { tls } }, flags: { transportType: "open" } },
    { type: "open", tls },
  ],
  [
    { env: { QUORATE_TRANSPORT_INSECURE: "true" }, flags: { transportType: "open" } },
    { type: "open", insecure: true },
  ],
])("a protection without a type goes to the selected transport: %#", (given, transport) => {
  const warnings = [expect.stringContaining('or to "tcp" if those keys are meant for TCP')];
  expect(load(given)).toEqual({ transport, warnings });
});

test.each<[Given, RegExp]>([
  [{ file: { secret, transport: nats } }, /`secret` and `transport` .* used together/],
  [{ file: { secretFile, transport: nats } }, /`secret` and `transport` .* used together/],
  [{ flags: { ...natsFlags, secret } }, /`secret` and `transport` .* used together/],
  [{ file: { secret, transport: { type: "open" } } }, /"open" transport doesn't use a secret/],
])("a secret that is given together with its transport is rejected: %#", (given, message) => {
  expect(() => load(given)).toThrow(message);
});
