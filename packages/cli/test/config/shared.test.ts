// One file for all nodes, environment variables, quorate-counter config check, and the JSON schema.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import { override } from "../../src/config/flags.ts";
import { valueAt, withValue } from "../../src/config/json.ts";
import { configKeys } from "../../src/config/keys.ts";
import { loadConfig } from "../../src/config/load.ts";
import { parseSettings } from "../../src/config/parse.ts";
import { Problems } from "../../src/config/problems.ts";
import { run } from "../support/run.ts";
import { adapters } from "../support/adapters.ts";

const directory = temporaryDirectory();

const members = Object.fromEntries(
  [1, 2, 3].map((n) => [`n${n}`, { peer: `127.0.0.1:710${n}`, http: `127.0.0.1:810${n}` }]),
);
const shared = {
  cluster: "demo",
  data: "data/{id}",
  members,
  raft: { heartbeatMs: 40 },
};
const file = join(directory, "cluster.json");
writeFileSync(file, JSON.stringify(shared));

const check = (env: Record<string, string>, ...flags: readonly string[]) =>
  run(["config", "check", ...flags], {}, { env: { QUORATE_CONFIG: file, ...env } });

test("flags override variables, variables override the file, and the id completes paths", () => {
  const env = { QUORATE_ID: "n2", QUORATE_RAFT_HEARTBEAT_MS: "30", QUORATE_CLUSTER: "" };
  expect(loadConfig(file, {}, { env, adapters }).config).toMatchObject({
    cluster: "demo",
    data: "data/n2",
    raft: { heartbeatMs: 30 },
  });
  expect(loadConfig(file, { id: "n3" }, { env, adapters }).config).toMatchObject({
    id: "n3",
    data: "data/n3",
  });
});

test("the error for a missing id names the flag and the variable", () => {
  const hint = expect.stringContaining("`--id ID` or QUORATE_ID");
  expect(() => loadConfig(file, {}, { env: {}, adapters })).toThrow(
    expect.objectContaining({ hint }),
  );
});

const samples: Record<string, unknown> = {
  string: "[x]",
  integer: 7,
  number: 0.5,
  boolean: false,
  array: [1],
};

test.each(configKeys)("$name has a variable", ({ path, schema }) => {
  const value = samples[String(schema.type)] ?? { a: 1 };
  const name = `QUORATE_${path.join("_").replaceAll(/[A-Z]/g, "_$&").toUpperCase()}`;
  const env = { [name]: typeof value === "string" ? value : JSON.stringify(value) };
  expect(valueAt(override({}, env, {}), path)).toEqual(value);
});

test("variables also take the arguments of their flags", () => {
  const env = {
    QUORATE_MEMBERS: "a=h:1,h:2\n b=h:3,h:4",
    QUORATE_RAFT_ELECTION_TIMEOUT_MS: "1,2",
    QUORATE_STORAGE: "sqlite",
  };
  expect(override({}, env, {})).toEqual({
    members: { a: { peer: "h:1", http: "h:2" }, b: { peer: "h:3", http: "h:4" } },
    raft: { electionTimeoutMs: [1, 2] },
    storage: { type: "sqlite" },
  });
});

test("config check accepts a shared file for every member, and ignores the variables of other commands", async () => {
  const env = {
    QUORATE_TOKEN: "x",
    QUORATE_ENDPOINTS: "x",
    QUORATE_PORT: "tcp://10.0.0.1:8101",
    QUORATE_CA_FILE: "x",
  };
  expect(await check(env)).toEqual({
    exitCode: 0,
    stdout: "The configuration is valid for n1, n2, n3.\n",
    stderr: "",
  });
});

test.each([
  [{ QUORATE_RAFT_PRE_VOTE: "yes" }, 2, "variables: invalid value for `raft.preVote`"],
  [{ QUORATE_MEMBERS: "{" }, 2, "QUORATE_MEMBERS: invalid value"],
  [{ QUORATE_RAFT_HEARTBEAT_MS: "0" }, 2, "variables: invalid value for `raft.heartbeatMs`: 0"],
  [{ QUORATE_ID: "n4" }, 2, '"n4" is not a member'],
  [{ QUORATE_RAFT_HEARTBEAT: "9" }, 2, "rename it to QUORATE_RAFT_HEARTBEAT_MS"],
  [{ QUORATE_DATA_DIR: "/data" }, 2, "rename it to QUORATE_DATA, after moving"],
  [{ QUORATE_STANDBY: "true" }, 2, "QUORATE_STANDBY is set"],
  [{ QUORATE_LISTEN: "0" }, 2, "can't listen on port 0"],
])("config check with %j ends with %i and explains why", async (env, exitCode, text) => {
  expect(await check(env)).toMatchObject({ exitCode, stderr: expect.stringContaining(text) });
});

test("config check with an id reads the certificates of that node", async () => {
  await run(
    ["tls", "init", "--config", file, "--nodes", "n1", "--days", "3", "--directory", directory],
    {},
  );
  const envOf = (name: string) => ({
    QUORATE_TRANSPORT: "tcp",
    QUORATE_TRANSPORT_TLS_CA: join(directory, "ca.pem"),
    QUORATE_TRANSPORT_TLS_CERT: join(directory, `${name}.pem`),
    QUORATE_TRANSPORT_TLS_KEY: join(directory, `${name}-key.pem`),
  });
  expect(await check(envOf("{id}"), "--id", "n1")).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/^warning/),
  });
  expect((await check(envOf("{id}"), "--id", "n2")).stderr).toContain(
    "QUORATE_TLS_FAILED/unusable",
  );
  expect((await check(envOf("n1"), "--id", "n2")).stderr).toContain(
    `wasn't issued for "quorate://demo/n2"`,
  );
});

// The reference of the site prints these schemas. They have keywords of our own, such as `hint`.
const ajv = new Ajv({ strict: false });

// The JSON schema does not know the form of an address or of a time. A transport checks its own
// keys: see adapters.test.ts.
const exactKeys = configKeys.filter(
  ({ name }) => !/^(peers$|bootstrapUntil$|(newT|t)ransport\.(?!type))/.test(name),
);

test.each(exactKeys)("the JSON schema and the check of $name agree", ({ path, name, schema }) => {
  const numbers = [-1, 0, 0.5, 1, 3_600_001, 2 ** 53];
  const values = [schema.default ?? null, ...numbers, true, "file", ["a"], [1, 2], [0, 2], [1]];
  const passesCheck = (value: unknown): boolean => {
    const problems = new Problems("test");
    parseSettings(withValue({}, path, value), problems);
    return !problems.has(name);
  };
  const passesSchema = ajv.compile(schema as object);
  expect(values.filter((value) => passesSchema(value))).toEqual(values.filter(passesCheck));
});
