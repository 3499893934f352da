// A secret never appears in a command's output, whichever flag, variable or config key it's put in.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  recognizableSecrets,
  secretMark,
  secretTexts,
  secretValues,
} from "@quorate/testkit/marked-secrets";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { flagOf, variablesOf } from "../../src/config/flags.ts";
import { withValue } from "../../src/config/json.ts";
import { configKeys } from "../../src/config/keys.ts";
import { run } from "../support/run.ts";

type Environment = Record<string, string>;

const CAN_HOLD_SECRET = /secret|key(File)?$|credentials|^access$|\.tls\./i;
const secretKeys = configKeys.filter(({ name }) => CAN_HOLD_SECRET.test(name));

const tls = { ca: "ca.pem", cert: "n1.pem", key: "n1-key.pem" };
const node = {
  id: "n1",
  data: "data",
  members: { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } },
};
const overNats = { ...node, transport: { type: "nats", servers: ["127.0.0.1:1"] } };
const withArchive = { ...node, archive: "archive" };

function fileWith(text: string): string {
  const file = join(temporaryDirectory(), "n1.json");
  writeFileSync(file, text);
  return file;
}

/** Runs a command in both output formats, and returns each line that shows the secret. */
async function leaksOf(argv: readonly string[], env: Environment = {}): Promise<string[]> {
  const runs = [await run(argv, {}, { env }), await run(["-o", "json", ...argv], {}, { env })];
  return runs
    .flatMap(({ stdout, stderr }) => `${stdout}\n${stderr}`.split("\n"))
    .filter((line) => secretMark.test(line))
    .map((line) => line.slice(0, 200));
}

async function leaksOfEach<Value>(
  shapes: Readonly<Record<string, Value>>,
  find: (value: Value) => Promise<string[]>,
): Promise<string[]> {
  const leaks: string[] = [];
  for (const value of Object.values(shapes)) leaks.push(...(await find(value)));
  return leaks;
}

/** Returns a configuration that's complete enough for the key's value to be used. */
function configFor(name: string) {
  if (/credentials|servers/.test(name)) return overNats;
  if (name.startsWith("archiveKey")) return withArchive;
  return name.includes(".tls.") ? withValue(node, [name.replace(/\..*/, ""), "tls"], tls) : node;
}

test.each(configKeys)("the flag and variable for $name hide a secret", async (key) => {
  const check = ["config", "check", fileWith(JSON.stringify(configFor(key.name)))];
  const [variable = ""] = variablesOf(key);
  const shapes = secretKeys.includes(key) ? secretTexts : recognizableSecrets;

  const leaks = await leaksOfEach(shapes, async (text) => [
    ...(await leaksOf([...check, `${flagOf(key).long}=${text}`])),
    ...(await leaksOf(check, { [variable]: text })),
  ]);

  expect(leaks).toEqual([]);
});

test.each([
  ...secretKeys.map(({ name }) => name),
  "secrte",
  "access.tokens",
  "transport",
  "transport.tls",
  "transport.secret",
  "transport.authenticator",
  "http.tls",
  "client.tls",
])("the config key %s hides a secret", async (name) => {
  const leaks = await leaksOfEach(secretValues, (value) => {
    const config = withValue(configFor(name), name.split("."), value);
    return leaksOf(["config", "check", fileWith(JSON.stringify(config))]);
  });

  expect(leaks).toEqual([]);
});

test.each<[string, (text: string) => string]>([
  ["only the secret", (text) => text],
  ["a secret without quotes", (text) => `{ "secret": ${text} }`],
  ["a token in place of its hash", (hash) => withTokens([{ name: "a", role: "read", hash }])],
  ["a token under another key", (token) => withTokens([{ name: "a", role: "read", token }])],
  ["a bare token", (token) => withTokens([token])],
])("a config file with %s hides it", async (_, write) => {
  const leaks = await leaksOfEach(secretTexts, (text) =>
    leaksOf(["config", "check", fileWith(write(text))]),
  );

  expect(leaks).toEqual([]);
});

function withTokens(tokens: readonly unknown[]): string {
  return JSON.stringify({ ...node, access: { tokens } });
}

test.each([
  "$",
  "status $",
  "status --token=$",
  "status --token $",
  "status -t$",
  "--token=$ status",
  "status --endpoints 127.0.0.1:1 --token-file=$",
  "status --endpoints 127.0.0.1:1 --ca-file=$",
  "status --endpoints 127.0.0.1:1 --cert-file=$",
  "status --endpoints 127.0.0.1:1 --key-file=$",
  "status --endpoints tcp://ann:$@127.0.0.1:1",
  "start --secrte=$",
  "start --secret old $",
  "config check --config=$",
  "archive list --archive . --archive-key=$",
  "archive list --archive . --archive-key-file=$",
])("`%s` hides a secret", async (line) => {
  const leaks = await leaksOfEach(secretTexts, (text) =>
    leaksOf(line.split(" ").map((word) => word.replace("$", () => text))),
  );

  expect(leaks).toEqual([]);
});

test.each([
  ["QUORATE_TOKEN", "status"],
  ["QUORATE_TOKEN_FILE", "status"],
  ["QUORATE_CA_FILE", "status"],
  ["QUORATE_CERT_FILE", "status"],
  ["QUORATE_KEY_FILE", "status"],
  ["QUORATE_CONFIG", "config check"],
  ["QUORATE_SECRTE", "config check"],
  ["QUORATE_ARCHIVE_KEY", "archive list ."],
  ["QUORATE_ARCHIVE_KEY_FILE", "archive list ."],
])("%s hides a secret from `%s`", async (variable, line) => {
  const leaks = await leaksOfEach(secretTexts, (text) =>
    leaksOf(line.split(" "), { QUORATE_ENDPOINTS: "127.0.0.1:1", [variable]: text }),
  );

  expect(leaks).toEqual([]);
});

test.each([
  ["status --secrte=x", "unknown option '--secrte'"],
  ["statsu", "unknown command 'statsu'\n(Did you mean status?)"],
  ["status -o yaml", "argument 'yaml' is invalid"],
  ["status --timeout-ms 5s", "argument '5s' is invalid"],
])("`%s` still names the mistake", async (line, text) => {
  expect((await run(line.split(" "), {})).stderr).toContain(text);
});
