// Valid configurations with their defaults, and invalid configurations with their exact errors.

import { expect, test } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import type { Unchecked } from "../../src/config/json.ts";
import { adapters } from "../support/adapters.ts";

const machine = { candidateHosts: () => ["192.0.2.7", "2001:db8::7"] };

function valid(): Unchecked {
  return {
    cluster: "demo",
    id: "n1",
    data: "./data/n1",
    members: {
      n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" },
      n2: { peer: "127.0.0.1:7102", http: "127.0.0.1:8102" },
      n3: { peer: "127.0.0.1:7103", http: "127.0.0.1:8103" },
    },
  };
}

/** Returns the valid configuration with another value at a path. Undefined removes the key. */
function withValue(path: readonly string[], value: unknown): Unchecked {
  const config = valid();
  let target: Unchecked = config;
  for (const key of path.slice(0, -1)) {
    target[key] ??= {};
    target = target[key] as Unchecked; // paths in the tables lead through objects
  }
  const last = path.at(-1) ?? "";
  if (value === undefined) delete target[last];
  else target[last] = value;
  return config;
}

function check(config: unknown) {
  return checkConfig(config, "n1.json", { adapters, machine });
}

test("a minimal configuration gets the defaults of its own keys, and leaves the others to the node", () => {
  const { config, warnings } = check(valid());
  expect(config).toMatchObject({
    listen: { peer: { host: "127.0.0.1", port: 7101 }, http: { host: "127.0.0.1", port: 8101 } },
    transport: { type: "tcp" },
    storage: { type: "file" },
  });
  expect(config.raft).toBeUndefined();
  expect(warnings).toEqual([]);
});

test("the published sample, with every key, is accepted as it is", () => {
  const sample = {
    cluster: "demo",
    id: "n1",
    data: "./data/n1",
    members: {
      n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101", client: "127.0.0.1:8201" },
      n2: { peer: "127.0.0.1:7102", http: "127.0.0.1:8102", client: "127.0.0.1:8202" },
      n3: { peer: "127.0.0.1:7103", http: "127.0.0.1:8103", client: "127.0.0.1:8203" },
    },
    listen: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101", client: "127.0.0.1:8201" },
    transport: { type: "tcp" },
    storage: { type: "file" },
    raft: {
      electionTimeoutMs: [150, 300],
      heartbeatMs: 50,
      preVote: true,
      leaderLease: true,
      checkQuorum: true,
    },
  };
  const { config, warnings } = check(sample);
  expect(config.listen.client).toEqual({ host: "127.0.0.1", port: 8201 });
  expect(warnings).toEqual([]);
});

test("a node listens on its client address, unless listen.client is set", () => {
  const config = withValue(["members", "n1", "client"], "127.0.0.1:8201");
  expect(check(config).config).toMatchObject({
    members: { n1: { client: { host: "127.0.0.1", port: 8201 } }, n2: { client: undefined } },
    listen: { client: { host: "127.0.0.1", port: 8201 } },
  });
  expect(check({ ...config, listen: { client: "127.0.0.1:0" } }).config.listen.client?.port).toBe(
    0,
  );
});

test("the complete form is accepted", () => {
  const config = {
    ...valid(),
    listen: { peer: "0.0.0.0:7101", http: "[::1]:0" },
    access: "open",
    transport: { type: "tcp", insecure: true },
    storage: { type: "sqlite" },
    raft: {
      electionTimeoutMs: [300, 600],
      heartbeatMs: 100,
      preVote: false,
      leaderLease: false,
      checkQuorum: false,
    },
  };
  expect(check(config).config).toMatchObject({
    listen: { peer: { host: "0.0.0.0", port: 7101 }, http: { host: "::1", port: 0 } },
    storage: { type: "sqlite" },
    raft: { electionTimeoutMs: [300, 600], preVote: false },
  });
});

const bad: readonly {
  path: readonly string[];
  value: unknown;
  text: string;
  hint?: string;
  code?: string;
  reason?: string;
}[] = [
  {
    path: ["log", "level"],
    value: "ignore",
    text: 'n1.json: log.level: "ignore" is not a valid value',
  },
  {
    path: ["data"],
    value: undefined,
    text: "n1.json: data: required key is missing (expected a string)",
  },
  {
    path: ["members"],
    value: [],
    text: "n1.json: members: must be an object, but got an array of length 0",
  },
  {
    path: ["members", "n2"],
    value: "x",
    text: "n1.json: members.n2: must be an object, but got a string of 1 character",
  },
  {
    path: ["members", "n2", "http"],
    value: undefined,
    text: "n1.json: members.n2.http: required key is missing (expected a string)",
  },
  {
    path: ["memebers"],
    value: {},
    text: 'n1.json: unknown key "memebers"; did you mean "members"?',
    hint: expect.stringMatching(/^Valid keys in a configuration: id, members, cluster, .*, log\.$/),
  },
  { path: ["zzzzzz"], value: 1, text: 'n1.json: unknown key "zzzzzz"' },
  {
    path: ["raft", "heartBeatMs"],
    value: 50,
    text: 'n1.json: raft: unknown key "heartBeatMs"; did you mean "heartbeatMs"?',
  },
  {
    path: ["members", "n2", "htp"],
    value: "127.0.0.1:1",
    text: 'n1.json: members.n2: unknown key "htp"; did you mean "http"?',
  },
  {
    path: ["raft"],
    value: [],
    text: "n1.json: raft: must be an object, but got an array of length 0",
  },
  {
    path: ["members", "constructor"],
    value: { peer: "127.0.0.1:7104", http: "127.0.0.1:8104" },
    text: 'n1.json: members.constructor: "constructor" is a reserved name',
  },
  {
    path: ["http", "hosts"],
    value: ["shop.localhost", "shop.example"],
    text: 'n1.json: access: required because "shop.example" in `http.hosts` is reachable from other hosts',
  },
  {
    path: ["access"],
    value: { tokens: ["quorate_token"] },
    text: "n1.json: access.tokens[0]: must be an object, but got a string of 13 characters",
  },
  {
    path: ["access"],
    value: { certificates: [{ name: "a", role: "read", limit: {} }] },
    text: 'n1.json: access.certificates[0]: unknown key "limit"; did you mean "limits"?',
  },
  {
    path: ["id"],
    value: "n4",
    text: 'n1.json: id: "n4" is not a member; did you mean "n1"?',
    hint: expect.stringMatching(/n1, n2, n3\. To add this node .* `members`/),
  },
  { path: ["id"], value: "elsewhere", text: 'n1.json: id: "elsewhere" is not a member' },
  { path: ["members"], value: {}, text: "n1.json: members: must not be empty" },
  {
    path: ["members", "n2", "peer"],
    value: "127.0.0.1",
    text: 'n1.json: members.n2.peer: "127.0.0.1" is not a valid address',
    hint: expect.stringMatching(/HOST:PORT.*\[ADDRESS\]:PORT/),
  },
  {
    path: ["members", "n2", "peer"],
    value: "127.0.0.1:70000",
    text: 'n1.json: members.n2.peer: "127.0.0.1:70000" is not a valid address',
  },
  {
    path: ["members", "n2", "peer"],
    value: "127.0.0.1:7101",
    text: 'n1.json: members.n2.peer: "127.0.0.1:7101" is already used by `members.n1.peer`',
  },
  {
    path: ["members", "n1", "http"],
    value: "127.0.0.1:7101",
    text: 'n1.json: members.n1.http: "127.0.0.1:7101" is already used by `members.n1.peer`',
  },
  {
    path: ["members", "n1", "peer"],
    value: "0.0.0.0:7101",
    text: expect.stringMatching(
      new RegExp(
        [
          "^n1.json: 2 errors",
          '  members.n1.peer: "0.0.0.0:7101" is a wildcard address.*',
          String.raw`    .*\`listen\`.* 192.0.2.7:7101, \[2001:db8::7\]:7101\.`,
          '  the `secret` option is required because "0.0.0.0:7101" .*',
          "    .*openssl rand -base64 32.*QUORATE_SECRET.*transport.tls.*transport.insecure.*$",
        ].join("\n"),
      ),
    ),
    code: "QUORATE_CONFIG_INVALID",
    reason: "advertise",
  },
  {
    path: ["members", "n1", "client"],
    value: "127.0.0.1:8101",
    text: 'n1.json: members.n1.client: "127.0.0.1:8101" is already used by `members.n1.http`',
  },
  {
    path: ["members", "n1", "client"],
    value: "0.0.0.0:8201",
    text: expect.stringContaining('members.n1.client: "0.0.0.0:8201" is a wildcard address'),
    code: "QUORATE_CONFIG_INVALID",
    reason: "advertise",
  },
  {
    path: ["client"],
    value: { tls: { cert: "c.pem" } },
    text: "n1.json: client.tls.key: required key is missing (expected a string)",
  },
  {
    path: ["client"],
    value: { tls: { cert: "c.pem", key: "k.pem", passphrase: "x" } },
    text: 'n1.json: client.tls: unknown key "passphrase"',
  },
  {
    path: ["transport"],
    value: { type: "udp" },
    text: 'n1.json: transport.type: unknown type "udp"',
    hint: 'Available types: "tcp", "nats".',
  },
  {
    path: ["members", "n2", "peer"],
    value: undefined,
    text: "n1.json: members.n2.peer: required key is missing (expected a string)",
  },
  {
    path: ["storage"],
    value: { type: "disk" },
    text: 'n1.json: storage.type: unknown type "disk"',
    hint: 'Available types: "file", "sqlite".',
  },
  {
    path: ["raft", "leaderLeas"],
    value: true,
    text: 'n1.json: raft: unknown key "leaderLeas"; did you mean "leaderLease"?',
  },
];

const anyHint: unknown = expect.stringMatching(/\.$/);

test.each(bad)("$path = $value: $text", ({ path, value, text, hint = anyHint, code, reason }) => {
  expect(() => check(withValue(path, value))).toThrow(
    expect.objectContaining({
      message: text,
      code: code ?? "QUORATE_CONFIG_INVALID",
      details: { reason, problems: expect.any(Array) },
      hint,
    }),
  );
});

test.each<[readonly string[], unknown, string]>([
  [["members"], undefined, "`members` is missing"],
  [["cluster"], 7, "cluster must be a non-empty string, not 7."],
  [["data"], null, "data must be a non-empty string, not null."],
  [["data"], "", 'data must be a non-empty string, not "".'],
  [["raft", "preVote"], "yes", 'invalid value for `raft.preVote`: "yes"'],
  [["raft", "heartbeatMs"], "50", 'invalid value for `raft.heartbeatMs`: "50"'],
  [["raft", "electionTimeoutMs"], 150, "invalid value for `raft.electionTimeoutMs`: 150"],
  [["cluster"], "my\uFFFD", "cluster must be a string of 1 to 256 characters"],
  [["listen", "client"], ":8201", "listen.client must be a port or host:port"],
  [["listen", "http"], ":8101", "listen.http must be a port or host:port"],
  [
    ["members", "n3", "peer"],
    "10.0.0.3:7101",
    'the `secret` option is required because "10.0.0.3:7101"',
  ],
  [["listen", "peer"], "0.0.0.0:7101", 'the `secret` option is required because "0.0.0.0:7101"'],
  [["raft", "heartbeatMs"], 100, "the minimum election timeout (150 ms) is less than 3 times"],
  [
    ["raft", "electionTimeoutMs"],
    [300, 300],
    "invalid value for `raft.electionTimeoutMs`: [300, 300]",
  ],
  [["raft", "heartbeatMs"], 0, "invalid value for `raft.heartbeatMs`: 0"],
  [["raft", "leaderLease"], 1, "invalid value for `raft.leaderLease`: 1"],
  [["raft", "maxClockDrift"], "10%", 'invalid value for `raft.maxClockDrift`: "10%"'],
  [["raft", "maxClockDrift"], 1, "invalid value for `raft.maxClockDrift`: 1"],
  [["raft", "maxClockDrift"], -0.1, "invalid value for `raft.maxClockDrift`: -0.1"],
])("%j = %j breaks a rule of the library: %s", (path, value, text) => {
  const message: unknown = expect.stringContaining(`n1.json: ${text}`);
  expect(() => check(withValue(path, value))).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID", message }),
  );
});

test.each([0, 0.5, 0.999])("a clock drift of %d is accepted", (maxClockDrift) => {
  const { config } = check(withValue(["raft"], { maxClockDrift }));
  expect(config.raft).toMatchObject({ maxClockDrift });
});

test.each([[null], [[]], ["x"], [7]])("%j is not a configuration", (config) => {
  expect(() => check(config)).toThrow(/^n1\.json: (?:must be an object, but got|is missing)/);
});

test("all mistakes are reported at once, each with its hint", () => {
  const config = { ...valid(), id: "n9", data: "", storage: { type: "tape" } };
  expect(() => check(config)).toThrow(
    [
      "n1.json: 3 errors",
      'data must be a non-empty string, not "".',
      "  provide a value; if it comes from an environment variable, fill in the variable or unset it",
      'storage.type: unknown type "tape"',
      '  Available types: "file", "sqlite".',
      'id: "n9" is not a member; did you mean "n1"?',
    ].join("\n  "),
  );
});

test("all unknown keys of an object are reported, together with values out of bounds", () => {
  const config = { ...valid(), raft: { heartbeatMs: 0, prevote: true, adaptiv: true } };
  expect(() => check(config)).toThrow(
    [
      "n1.json: 3 errors",
      "invalid value for `raft.heartbeatMs`: 0",
      "  use a positive number of milliseconds, for example 50",
      'raft: unknown key "prevote"; did you mean "preVote"?',
      'raft: unknown key "adaptiv"; did you mean "adaptive"?',
    ].join("\n  "),
  );
});

test("a transport without members or peers is one mistake", () => {
  expect(() => check({ data: "d", transport: { insecure: true } })).toThrow(
    "n1.json: members: required key is missing (expected an object)",
  );
});

test("an even number of nodes is accepted with a warning", () => {
  expect(check(withValue(["members", "n3"], undefined)).warnings).toEqual([
    expect.stringMatching(/2 nodes tolerates 0 failures.* cluster of 1;.* odd number/),
  ]);
});

test("two nodes with a witness cause no warning, but four do", () => {
  const witness = { archive: "s3://shop", witness: true };
  const named = Object.assign({}, withValue(["members", "n3"], undefined), witness);
  const listen = { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" };
  const listed = { data: "d", peers: "127.0.0.1:7101,127.0.0.1:7102", listen, ...witness };
  expect(check(named).warnings).toEqual([]);
  expect(check(listed).warnings).toEqual([]);
  expect(check({ ...named, voters: 4 }).warnings).toEqual([expect.stringContaining("odd number")]);
});

test("TLS is accepted beyond loopback, without a warning about the nodes' network", () => {
  const tls = { ca: "ca.pem", cert: "n1.pem", key: "n1-key.pem" };
  const config = withValue(["members", "n1", "peer"], "10.0.0.1:7101");
  config["listen"] = { peer: "0.0.0.0:7101" };
  config["transport"] = { type: "tcp", tls };
  const checked = check({
    ...config,
    access: { tokens: [{ name: "a", role: "read", hash: `sha256:${"0".repeat(64)}` }] },
  });
  expect(checked.config.transport).toEqual({ type: "tcp", tls });
  expect(checked.warnings).toEqual([]);
});

test("insecure TCP is accepted beyond loopback, with warnings", () => {
  const config = withValue(["members", "n1"], { peer: "10.0.0.1:7101", http: "10.0.0.1:8101" });
  config["transport"] = { type: "tcp", insecure: true };
  expect(check({ ...config, access: "open" }).warnings).toEqual([
    expect.stringContaining("TCP traffic between nodes is unencrypted"),
    expect.stringContaining('`access` is "open"'),
  ]);
});

test("NATS accepts members with and without peer addresses", () => {
  const transport = {
    type: "nats",
    servers: ["nats://n1:secret@127.0.0.1:4222", "tls://b.example"],
    subjectPrefix: "prod",
  };
  const without = { ...withValue(["members", "n2", "peer"], undefined), transport };
  expect(check(without)).toMatchObject({
    config: {
      listen: { peer: { host: "127.0.0.1", port: 7101 } },
      members: { n2: { peer: undefined, http: { host: "127.0.0.1", port: 8102 } } },
      transport,
    },
    warnings: [],
  });
});

test.each(["tomorrow", "2027-01-15", "2027-01-15T12:00", "2027-02-30T12:00Z"])(
  "bootstrapUntil %j is rejected with an example",
  (bootstrapUntil) => {
    expect(() => checkConfig({ ...valid(), bootstrapUntil }, "n1.json")).toThrow(
      'n1.json: bootstrapUntil must be a date and time with a time zone, such as "2027-01-15T12:00Z"',
    );
  },
);
