// A mistake has the same code, cause and remedy, whether it comes from code, a variable, a flag or
// a file. The cases for single values are enumerated from the rows, so a new row needs no new case.

import { readdirSync } from "node:fs";
import type { QuorateError } from "@quorate/contracts";
import { checkOptionValues, type OptionRow, type OptionTable } from "@quorate/contracts/internal";
import { clientLimitOptions, httpLimitOptions } from "@quorate/server/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { Command } from "commander";
import { start } from "quorate";
import { startOptions } from "quorate/internal";
import { afterEach, expect, test, vi } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { configOptions, flagOf, override, variablesOf } from "../../src/config/flags.ts";
import { type Unchecked, withValue } from "../../src/config/json.ts";
import { type ConfigKey, configKeys } from "../../src/config/keys.ts";
import { offeredRows } from "../../src/config/library-options.ts";
import { adapters } from "../support/adapters.ts";

const directory = temporaryDirectory();
afterEach(() => void vi.unstubAllEnvs());

const secret = "a1".repeat(32);
const servers = ["nats://127.0.0.1:4222"];
const valid = { peers: "127.0.0.1:7101", data: directory, admin: 8101 };

/** Each of these values can be written as text too. */
const candidates = [-1, 0.5, "?\uFEFF?", [300, 150]];

function rowsOf(table: OptionTable, prefix = ""): [name: string, row: OptionRow][] {
  return Object.entries(offeredRows(table)).flatMap(([name, row]): [string, OptionRow][] =>
    row.group === undefined ? [[prefix + name, row]] : rowsOf(row.group, `${prefix}${name}.`),
  );
}

function keyOf(name: string): ConfigKey {
  const key = configKeys.find((each) => each.name === name);
  if (key === undefined) throw new Error(`${name} is not a key`);
  return key;
}

function thrownBy(run: () => unknown): QuorateError | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    return error as QuorateError;
  }
}

/** Returns the candidates that the row rejects, and that have the same type when read from text. */
function wrongValuesOf([name, row]: [string, OptionRow]) {
  const isNumeric = row.json?.type === "integer" || row.json?.type === "number";
  const fitsType = (value: unknown) =>
    Array.isArray(value) ? row.json?.type === "array" : isNumeric === (typeof value === "number");
  const isRejected = (value: unknown) =>
    thrownBy(() => checkOptionValues({ row }, { row: value })) !== undefined;
  const ofType = candidates.filter((value) => fitsType(value) && isRejected(value));
  const values = row.json?.type === "array" ? ofType.filter(Array.isArray) : ofType;
  return values.map((value) => ({ name, value }));
}

async function errorOfStart(options: object): Promise<QuorateError> {
  const error = await start({ state: {}, ...options }).then(
    (node) => node.close(),
    (thrown: unknown) => thrown,
  );
  expect(readdirSync(directory)).toEqual([]);
  expect(error).toMatchObject({ code: "QUORATE_OPTIONS_INVALID" });
  return error as QuorateError;
}

/** Returns the errors of the command line for one value in the file, a variable and a flag. */
function errorsOfService(file: Unchecked, { name, value }: { name: string; value: unknown }) {
  const key = keyOf(name);
  const flag = flagOf(key);
  const [variable = ""] = variablesOf(key);
  const configurations = [
    override(withValue(override(file, {}, {}), key.path, value), {}, {}),
    override(file, { [variable]: String(value) }, {}),
  ];
  // A switch has no argument that could be wrong.
  if (flag.required || value === true) {
    const command = new Command();
    for (const option of configOptions()) command.addOption(option);
    const word = flag.required ? `${flag.long}=${String(value)}` : String(flag.long);
    configurations.push(override(file, {}, command.parse([word], { from: "user" }).opts()));
  }
  return configurations.map((each) => thrownBy(() => checkConfig(each, "source", { adapters })));
}

/** The command line names its source first, and may add a remedy that only it offers. */
function expectSame(
  errors: readonly unknown[],
  expected: QuorateError,
  message = expected.message,
) {
  const hint = expect.toSatisfy((text: string) => text.startsWith(expected.hint));
  for (const error of errors) {
    expect(error).toMatchObject({ code: expected.code, message: `source: ${message}`, hint });
  }
}

test.each(rowsOf(startOptions).flatMap(wrongValuesOf))(
  "$name = $value is the same mistake everywhere",
  async ({ name, value }) => {
    const expected = await errorOfStart(withValue(valid, name.split("."), value));
    expectSame(errorsOfService(valid, { name, value }), expected);
  },
);

const ports = [
  { prefix: "http.", ofStart: "admin.limits.", table: httpLimitOptions },
  { prefix: "client.", ofStart: "admin.client.limits.", table: clientLimitOptions },
];
const wrongLimits = ports.flatMap(({ table, ...port }) =>
  rowsOf(table).map(([name]) => ({ ...port, name, value: -1 })),
);

test.each([
  ...wrongLimits,
  { prefix: "http.", ofStart: "admin.limits.", name: "maxConnections", value: 10 },
  { prefix: "http.", ofStart: "admin.limits.", name: "requestTimeoutMs", value: 10 },
])("$prefix$name = $value is the same mistake as in admin", async (wrong) => {
  const { prefix, ofStart, name, value } = wrong;
  const options = { ...valid, admin: { client: { host: "127.0.0.1", port: 8201 } } };
  const expected = await errorOfStart(withValue(options, (ofStart + name).split("."), value));
  const errors = errorsOfService(valid, { name: prefix + name, value });
  expectSame(errors, expected, expected.message.replaceAll(ofStart, prefix));
});

test.each([
  { option: "listen", name: "listen.peer" },
  { option: "admin", name: "listen.http" },
])("a wrong $option is the same mistake as a wrong $name", async ({ option, name }) => {
  const expected = await errorOfStart({ ...valid, [option]: "nowhere" });
  const errors = errorsOfService(valid, { name, value: "nowhere" });
  expectSame(errors, expected, expected.message.replace(option, name));
});

const members = { n1: { peer: "127.0.0.1:7101", http: "http://127.0.0.1:8101" } };
const named = { id: "n1", members, peers: undefined };

test.each<{ name: string; value: unknown; beside?: Unchecked }>([
  { name: "data", value: ":memory:" },
  { name: "secret", value: "password" },
  { name: "peers", value: "app.internal:7101" },
  { name: "peers", value: "127.0.0.1:7101,127.0.0.1:7102" },
  { name: "peers", value: "127.0.0.1:7101", beside: named },
  { name: "id", value: "n1", beside: { peers: undefined } },
  { name: "raft.heartbeatMs", value: 100 },
  { name: "witness", value: true },
  { name: "witness", value: true, beside: { archive: "/mnt/share" } },
  { name: "witness", value: true, beside: { archive: "s3://shop", voters: 1 } },
])("$name = $value beside $beside breaks the same rule everywhere", async (mistake) => {
  const others = { ...valid, ...mistake.beside };
  const expected = await errorOfStart(withValue(others, mistake.name.split("."), mistake.value));
  expectSame(errorsOfService(others, mistake), expected);
});

test("a secret beside a broker breaks the same rule everywhere", async () => {
  const expected = await errorOfStart({ ...valid, secret, transport: nats({ servers }) });
  const file = { ...valid, transport: { type: "nats", servers } };
  expectSame(errorsOfService(file, { name: "secret", value: secret }), expected);
});

const variables = Object.entries(startOptions).flatMap(([name, row]) =>
  row.variable === undefined ? [] : [{ name, row, variable: row.variable.name }],
);

test.each(variables)("$variable is a variable of the command line too", ({ name, variable }) => {
  const flag = `--${name.replaceAll(/[A-Z]/g, "-$&").toLowerCase()}`;
  const key = configKeys.find((each) => flagOf(each).flags.split(/[, ]+/).includes(flag));
  expect(key && variablesOf(key)).toContain(variable);
});

test.each(
  variables.flatMap(({ name, row, variable }) =>
    wrongValuesOf([name, row]).map((wrong) => ({ ...wrong, variable })),
  ),
)("$variable=$value is the same mistake for start", async ({ name, value, variable }) => {
  const { message, hint } = await errorOfStart({ ...valid, [name]: value });
  vi.stubEnv(variable, String(value));
  expect(await errorOfStart({ ...valid, [name]: undefined })).toMatchObject({
    message: `invalid environment variable ${variable}: ${message}`,
    hint,
  });
});
