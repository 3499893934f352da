// Access as operators use it: the configuration, its reload, and the credentials of the command
// line.

import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createToken } from "@quorate/server";
import { sampleService } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { checkConfig } from "../../src/config/check.ts";
import { loadConfig } from "../../src/config/load.ts";
import { runCommand } from "../../src/program/program.ts";
import { startServer } from "../../src/service/server.ts";
import { run, sampleProgram } from "../support/run.ts";

const directory = temporaryDirectory();

const at = (http: string) => ({ members: { n1: { peer: "127.0.0.1:7101", http } } });
const base = { cluster: "demo", id: "n1", data: join(directory, "data"), ...at("127.0.0.1:8101") };
const tls = {
  ca: join(directory, "ca.pem"),
  cert: join(directory, "n1.pem"),
  key: join(directory, "n1-key.pem"),
};
const tokens = [{ name: "app", role: "write", hash: createToken().hash }];
const certificates = [{ name: "billing", role: "read" }];

test.each([
  ["access: required because 10.0.0.1:8101 is reachable", at("10.0.0.1:8101")],
  ["access: required because 0.0.0.0:1 is reachable", { listen: { client: "0.0.0.0:1" } }],
  [
    "access: required because proxy:443 is reachable",
    { ...at("https://proxy"), listen: { http: "127.0.0.1:1" } },
  ],
  ["http.tls: required because tokens", { ...at("10.0.0.1:8101"), access: { tokens } }],
  ["client.tls: required because tokens", { listen: { client: "0.0.0.0:1" }, access: { tokens } }],
  ["members.n1.http: must start with https://", { http: { tls } }],
  ["access.tokens[0].role: must be", { access: { tokens: [{ ...tokens[0], role: "root" }] } }],
  ['access: unknown key "token"; did you mean "tokens"?', { access: { token: tokens } }],
  ['access: must be "open" or an object', { access: true }],
  ["access.certificates: requires a certificate authority", { access: { certificates } }],
])("a node does not start if %s", (message, config) => {
  expect(() => checkConfig({ ...base, ...config }, "test")).toThrow(message);
});

test.each([
  { access: { tokens, insecure: true } },
  { access: { tokens }, transport: { type: "tcp", insecure: true } },
])("insecure allows tokens without TLS, with a warning (%#)", (config) => {
  const { warnings } = checkConfig({ ...base, ...at("10.0.0.1:8101"), ...config }, "test");
  expect(warnings).toContainEqual(expect.stringMatching(/http port doesn't use TLS.* tokens/));
});

test("a redirect isn't followed, so the token only goes to the endpoints", async () => {
  const hosts = new Set<string>();
  const fetch = (url: string): Promise<Response> => {
    hosts.add(new URL(url).host);
    return Promise.resolve(Response.redirect("https://elsewhere", 307));
  };
  const env = { QUORATE_ENDPOINTS: "https://node", QUORATE_TOKEN: "secret" };
  const { stderr } = await run(["members", "list"], {}, { fetch, env });
  expect(stderr).toContain("QUORATE_RESPONSE_INVALID");
  expect([...hosts]).toEqual(["node"]);
});

const auditLine = new RegExp(
  [
    '"client":"operator"',
    '"action":"PATCH /v1/cluster/members/n1"',
    '"result":"ok"',
    '"msg":"audit"',
  ].join(".*"),
);

/** Runs a command with real requests. Returns all its output, then its exit code. */
async function quorate(line: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  let output = "";
  const write = (text: string): void => void (output += text);
  const argv = line.split(" ").map((word) => word.replace("~", directory));
  const exitCode = await runCommand(
    argv,
    { stdout: write, stderr: write, env, isTerminal: false, startNode: () => Promise.resolve(0) },
    sampleProgram,
  );
  return `${output}exit ${exitCode}`;
}

/** Writes the configuration of a node that serves HTTPS on a free port. Returns its path. */
function writeHttpsConfig(): string {
  const file = join(directory, "n1.json");
  const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };
  writeFileSync(
    file,
    JSON.stringify({
      ...base,
      ...at("https://127.0.0.1:8101"),
      listen,
      http: { tls },
      access: { certificates },
    }),
  );
  return file;
}

/** One command of each kind that sends requests. */
const protectedCommands = [
  "locks show x",
  "counter add hits",
  "status",
  "members wait",
  "snapshot save ~/backup",
];

test("tokens are created, used over HTTPS and replaced without a restart, and appear in no log", {
  timeout: 120_000,
}, async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const file = writeHttpsConfig();
  await quorate("tls init --config ~/n1.json --directory ~ --clients billing");
  await quorate("token create operator --role admin --config ~/n1.json --save ~/first");
  expect(statSync(join(directory, "first")).mode & 0o777).toBe(0o600);
  await quorate("token create app --role write --config ~/n1.json --save ~/app");
  await quorate("token create scraper --role monitor --config ~/n1.json --save ~/scraper");
  let log = "";
  await using server = await startServer(sampleService, loadConfig(file, {}, { env: {} }), {
    write: (line) => void (log += line),
  });
  const env = { QUORATE_ENDPOINTS: server.url, QUORATE_CA_FILE: tls.ca };

  expect(await quorate("counter add hits --token-file ~/first", env)).toBe("1\nexit 0");
  expect(
    await quorate(
      "counter get hits --cert-file ~/client-billing.pem --key-file ~/client-billing-key.pem",
      env,
    ),
  ).toBe("1\nexit 0");
  expect(await quorate("members prioritize n1 3 --token-file ~/first", env)).toContain("exit 0");
  expect(await quorate("lock x --token-file ~/app -- /bin/sh -c :", env)).toBe("exit 0");
  expect(await quorate("locks release x --token-file ~/app", env)).toContain("QUORATE_FORBIDDEN");
  expect(await quorate("locks release x --token-file ~/first", env)).toBe("free\nexit 0");
  expect(await quorate("jobs reset x --token-file ~/app", env)).toContain("QUORATE_FORBIDDEN");
  expect(await quorate("jobs reset x --token-file ~/first", env)).toBe("not blocked\nexit 0");
  expect(await quorate("members list --token-file ~/scraper", env)).toContain("exit 0");
  expect(await quorate("locks list --token-file ~/scraper", env)).toContain("QUORATE_FORBIDDEN");
  for (const command of protectedCommands) {
    expect(await quorate(command, env)).toMatch(/QUORATE_UNAUTHENTICATED.*QUORATE_TOKEN.*exit 1$/s);
    expect(await quorate(`${command} --token-file ~/missing`, env)).toMatch(
      /can't read the token file.*exit 2$/s,
    );
    expect(await quorate(command, { QUORATE_ENDPOINTS: server.url })).toContain("--ca-file");
  }

  const [second = ""] = (
    await quorate("token create operator --role admin --config ~/n1.json")
  ).split("\n");
  await quorate("token revoke operator --config ~/n1.json --keep-latest");
  vi.advanceTimersByTime(2000);
  expect(readFileSync(file, "utf8")).not.toContain(second);
  writeFileSync(file, "{");
  vi.advanceTimersByTime(6000);
  expect(await quorate("counter add hits --token-file ~/first", env)).toContain(
    "QUORATE_UNAUTHENTICATED",
  );
  expect(await quorate("counter add hits", { ...env, QUORATE_TOKEN: second })).toBe("2\nexit 0");
  expect(log.match(/access\w*Reloaded/g)).toEqual(["accessReloaded", "accessNotReloaded"]);
  expect(log).toMatch(auditLine);
  expect(log).not.toMatch(/quorate_|sha256:/);
});

test("a token's prefixes are saved, and have to be repeated when it's rotated", async () => {
  const file = join(directory, "prefixes.json");
  writeFileSync(file, "{}");
  const create = ["token", "create", "shop", "--role", "write", "--config", file];

  await run([...create, "--prefix", "shop/", "--prefix", "a,b/"], {});
  const rotated = await run(create, {});

  expect(rotated).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("same `prefixes`"),
  });
  const { access } = JSON.parse(readFileSync(file, "utf8"));
  expect(access.tokens).toMatchObject([{ prefixes: ["shop/", "a,b/"] }]);
});

test("a token's read prefixes are saved, and have to be repeated too", async () => {
  const file = join(directory, "read-prefixes.json");
  writeFileSync(file, "{}");
  const create = ["token", "create", "web", "--role", "write", "--config", file, "--prefix", "a/"];

  await run([...create, "--read-prefix", "flags/", "--read-prefix", "plans/"], {});

  expect(await run(create, {})).toMatchObject({ exitCode: 2 });
  const { access } = JSON.parse(readFileSync(file, "utf8"));
  expect(access.tokens).toMatchObject([{ prefixes: ["a/"], readPrefixes: ["flags/", "plans/"] }]);
});

test.each([
  [["--read-prefix", "flags/"], 0, "can't write anything"],
  [["--read-prefix", ""], 2, "non-empty strings"],
  [["--prefix", "a/", "--read-prefix", "a/flags/"], 2, "still be writable"],
])("token create with %j exits with %d and explains why", async (flags, exitCode, text) => {
  const ended = await run(["token", "create", "web", "--role", "write", ...flags], {});
  expect(ended).toMatchObject({ exitCode, stderr: expect.stringContaining(text) });
});

test.each(['{"name":"shop","private":true}', '{"access":"restricted"}', '{"access":[]}'])(
  "token create leaves another program's %s alone",
  async (text) => {
    const file = join(directory, "other.json");
    writeFileSync(file, text);
    const ended = await run(["token", "create", "app", "--role", "read", "--config", file], {});
    expect(ended).toMatchObject({ exitCode: 2, stdout: "" });
    expect(readFileSync(file, "utf8")).toBe(text);
  },
);
