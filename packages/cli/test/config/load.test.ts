// Loading from a file and from flags. Flags override the file, and a syntax error has a position.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { Command } from "commander";
import { expect, test } from "vitest";
import { configOptions } from "../../src/config/flags.ts";
import { loadConfig } from "../../src/config/load.ts";
import { adapters } from "../support/adapters.ts";

const directory = temporaryDirectory();

function fileWith(name: string, text: string): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  return path;
}

function flags(...argv: readonly string[]): Readonly<Record<string, unknown>> {
  const command = new Command().exitOverride();
  for (const option of configOptions()) command.addOption(option);
  return command.parse([...argv], { from: "user" }).opts();
}

const minimal = {
  cluster: "demo",
  id: "n1",
  data: "d",
  members: { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } },
};

test("a file alone is enough", () => {
  const file = fileWith("minimal.json", JSON.stringify(minimal));
  expect(loadConfig(file, {}).config).toMatchObject({ cluster: "demo", id: "n1" });
});

test("a byte order mark at the beginning of the file does no harm", () => {
  const file = fileWith("bom.json", `\uFEFF${JSON.stringify(minimal)}`);
  expect(loadConfig(file, {}).config.cluster).toBe("demo");
});

const everyFlag = [
  "--cluster demo --id n2 --data ./d",
  "--members n1=10.0.0.1:7101,10.0.0.1:8101 " +
    "--members n2=10.0.0.2:7101,https://10.0.0.2:8101,10.0.0.2:8201",
  "--listen-peer 0.0.0.0:7101 --listen-http 127.0.0.1:8101 --listen-client 127.0.0.1:8201",
  "--client-tls-cert c.pem --client-tls-key k.pem --client-tls-ca a.pem",
  "--transport-type tcp --transport-insecure --storage sqlite",
  "--raft-election-timeout-ms 300,900 --raft-heartbeat-ms 60 --raft-adaptive true",
  "--raft-pre-vote false --raft-leader-lease false --raft-check-quorum false",
  "--raft-max-clock-drift 0.25 --raft-disk-stall-ms 700 --raft-readmission manual",
  "--snapshots-every-entries 1 --snapshots-retain-entries 0 --snapshots-retain-bytes 4",
  "--snapshots-pinned-bytes 5 --limits-max-command-bytes 6 " +
    "--limits-max-uncommitted-bytes 7 --limits-max-pending-reads 8",
  "--limits-max-inflight-messages 9 --limits-max-inflight-bytes 10 " +
    "--limits-max-promotion-lag 11 --state-limits-max-state-bytes 12",
  "--http-hosts quorate.example,Proxy --http-max-connections 512 --http-max-watches 13 " +
    "--client-max-watches 14",
  "--bootstrap-until 2027-01-15T12:00Z --access open --http-tls-cert h.pem --http-tls-key k.pem",
].join(" ");

test("every key can be a flag, and no file is needed", () => {
  const given = flags(...everyFlag.split(" "));
  expect(loadConfig(undefined, given, { adapters }).config).toEqual({
    log: { level: "info", format: "auto" },
    cluster: "demo",
    id: "n2",
    data: "./d",
    access: "open",
    members: {
      n1: {
        peer: { host: "10.0.0.1", port: 7101 },
        http: { host: "10.0.0.1", port: 8101 },
        client: undefined,
      },
      n2: {
        peer: { host: "10.0.0.2", port: 7101 },
        http: { host: "10.0.0.2", port: 8101, isTls: true },
        client: { host: "10.0.0.2", port: 8201 },
      },
    },
    listen: {
      peer: { host: "0.0.0.0", port: 7101 },
      http: { host: "127.0.0.1", port: 8101 },
      client: { host: "127.0.0.1", port: 8201 },
    },
    client: {
      tls: { cert: "c.pem", key: "k.pem", ca: "a.pem" },
      limits: { maxWatches: 14 },
    },
    http: {
      hosts: ["quorate.example", "proxy"],
      tls: { cert: "h.pem", key: "k.pem" },
      limits: { maxConnections: 512, maxWatches: 13 },
    },
    transport: { type: "tcp", insecure: true },
    codec: { type: "msgpack" },
    storage: { type: "sqlite" },
    raft: expect.objectContaining({
      electionTimeoutMs: [300, 900],
      heartbeatMs: 60,
      adaptive: true,
      preVote: false,
      leaderLease: false,
      checkQuorum: false,
      maxClockDrift: 0.25,
      diskStallMs: 700,
      readmission: "manual",
    }),
    snapshots: { everyEntries: 1, retainEntries: 0, retainBytes: 4, pinnedBytes: 5 },
    limits: {
      maxCommandBytes: 6,
      maxUncommittedBytes: 7,
      maxPendingReads: 8,
      maxInflightMessages: 9,
      maxInflightBytes: 10,
      maxPromotionLag: 11,
    },
    stateLimits: { maxStateBytes: 12 },
    bootstrapUntil: "2027-01-15T12:00Z",
  });
});

test("the brokers of a cluster can be flags", () => {
  const file = fileWith("nats.json", JSON.stringify(minimal));
  const servers = "nats://127.0.0.1:1,nats://127.0.0.1:2";
  const line =
    `--transport-type nats --transport-servers ${servers} ` +
    "--transport-subject-prefix raft.test";
  const given = flags(...line.split(" "));
  expect(loadConfig(file, given, { adapters }).config.transport).toEqual({
    type: "nats",
    servers: ["nats://127.0.0.1:1", "nats://127.0.0.1:2"],
    subjectPrefix: "raft.test",
  });
});

test.each(["--transport", "--transport-type"])("the transport is chosen with %s", (flag) => {
  const file = fileWith(
    "nats.json",
    JSON.stringify({ ...minimal, transport: { servers: ["nats://127.0.0.1:1"] } }),
  );
  expect(loadConfig(file, flags(flag, "nats"), { adapters }).config.transport).toMatchObject({
    type: "nats",
  });
});

test("a flag wins over the file and leaves the keys beside it alone", () => {
  const file = fileWith(
    "raft.json",
    JSON.stringify({ ...minimal, raft: { heartbeatMs: 40, preVote: false } }),
  );
  const { raft } = loadConfig(file, flags("--raft-heartbeat-ms", "20")).config;
  expect(raft).toMatchObject({ heartbeatMs: 20, preVote: false });
});

test("a rule for two options covers file and flags together", () => {
  const file = fileWith("slow.json", JSON.stringify({ ...minimal, raft: { heartbeatMs: 40 } }));
  const timeouts = (range: string) => flags("--raft-election-timeout-ms", range);
  expect(loadConfig(file, timeouts("120,240")).config.raft).toMatchObject({ heartbeatMs: 40 });
  expect(() => loadConfig(file, timeouts("100,200"))).toThrow(
    /election timeout \(100 ms\) is less than 3 .*heartbeat.*\(40 ms\)/,
  );
});

test("a mistake in a flag is reported like a mistake in the file", () => {
  const file = fileWith("flag.json", JSON.stringify(minimal));
  expect(() => loadConfig(file, flags("--raft-heartbeat-ms", "99"))).toThrow(
    expect.objectContaining({
      code: "QUORATE_OPTIONS_INVALID",
      details: expect.objectContaining({ reason: "timeouts" }),
    }),
  );
});

test.each([
  { text: '{\n  "cluster": "demo",\n}', place: /line 3 column 1/ },
  { text: "{ cluster: 1 }", place: /line 1 column 3/ },
  { text: '{"a": 1', place: /line 1 column 8/ },
  { text: "", place: /Unexpected end/ },
  { text: '{"a": hunter2}', place: /Unexpected token 'h'$/ },
  {
    text: '{"cluster": "demo", "secret": hunter2,\n"data": "./data"}',
    place: /Unexpected token 'h'$/,
  },
])("the syntax error in $text is reported without the text", ({ text, place }) => {
  const file = fileWith("broken.json", text);
  expect(() => loadConfig(file, {})).toThrow(`${file}: invalid JSON: `);
  expect(() => loadConfig(file, {})).toThrow(place);
});

test("a missing file is named", () => {
  const file = join(directory, "missing.json");
  expect(() => loadConfig(file, {})).toThrow(`${file}: no such file`);
});

test("a file that holds something other than an object is rejected", () => {
  const file = fileWith("list.json", "[]");
  expect(() => loadConfig(file, {})).toThrow(`${file}: must be a JSON object`);
});

test.each(["utf16le", "latin1"] as const)("files in %s are refused", (encoding) => {
  const file = join(directory, encoding);
  writeFileSync(file, '{ "data": "données" }', encoding);
  expect(() => loadConfig(file, {})).toThrow(`"${file}" isn't UTF-8`);
  const config = fileWith("secret.json", JSON.stringify({ ...minimal, secretFile: file }));
  expect(() => loadConfig(config, {})).toThrow("`secretFile` isn't UTF-8");
});

test.each([
  ['{"raft": {},\n"raft": {}}', '"raft" is repeated on line 2'],
  ['{"members": {"n1": {}, "n\\u0031": {}}}', '"members.n1" is repeated'],
  ['{"access": {"tokens": [{"role": 1, "role": 2}]}}', '"access.tokens.0.role" is repeated'],
])("the repeated key in %j is named", (text, message) => {
  expect(() => loadConfig(fileWith("repeated.json", text), {})).toThrow(message);
});

test.each(["n1=a:1,a:2 n1=b:1,b:2", '{"n1": {}, "n1": {}}'])(
  "the repeated member in QUORATE_MEMBERS=%s is named",
  (members) => {
    expect(() => loadConfig(undefined, {}, { env: { QUORATE_MEMBERS: members } })).toThrow(
      expect.objectContaining({ hint: expect.stringContaining('"n1" is repeated') }),
    );
  },
);

test("a path with leftover shell syntax is refused by name", () => {
  const file = fileWith("home.json", JSON.stringify({ ...minimal, secretFile: "~/secret" }));
  expect(() => loadConfig(file, {})).toThrow('`secretFile` starts with "~"');
  const env = { QUORATE_DATA: '"data"' };
  expect(() => loadConfig(file, {}, { env })).toThrow("`QUORATE_DATA` starts or ends with a quote");
});
