// Runs the commands in the counter service's guides on the host, through one follower's published
// port. The host can't resolve the names that the nodes advertise, so redirects would fail.
import { dirname } from "node:path";
import { root } from "@quorate/repo/workspace";
import { getProgram } from "@quorate/testkit/programs";
import { expect, onTestFinished, test } from "vitest";
import { ComposeService, guide } from "../../src/deploy-files/compose-service.ts";
import {
  type Command,
  exampleKey,
  readCommands,
  readPrograms,
} from "../../src/deploy-files/service-commands.ts";
import type { Shell } from "../../src/deploy-files/shell.ts";
import { step } from "../../src/deploy-files/steps.ts";

/** A shell on the host whose CLI and curl are set up for the follower at `url`. */
type Host = { readonly shell: Shell; readonly url: string };

const urlInGuides = /http:\/\/127\.0\.0\.1:810\d/g;
const isStream = / (watch|changes)\b|\/v1\/(watch|changes)\b/;

test("every command in the service's guides works through one follower's published port", async () => {
  const host = await startCluster();
  await resetExamples(host);
  const cursorLine = /^cursor (\S+)\n/m;
  const feed = await readStream(host, "quorate-counter register changes shop/", cursorLine);
  const cursor = cursorLine.exec(feed)?.[1] ?? "";

  const commands = readCommands();
  expect(commands.length).toBeGreaterThan(50);
  for (const command of commands) {
    await untilFollower(host);
    await resetExamples(host);
    const script = command.script.replace(urlInGuides, host.url).replace("CURSOR", cursor);
    await expectToWork(host, { ...command, script });
  }

  // The TypeScript example books the same seat as the curl example before it.
  await host.shell.run("quorate-counter register delete seat/7");
  await host.shell.run("quorate-counter register set sale open");
  for (const program of readPrograms()) await runProgram(host, program);
  expect(await host.shell.run("quorate-counter register get seat/7")).toContain("alice");
});

async function startCluster(): Promise<Host> {
  const service = await ComposeService.prepare();
  const curl = await getProgram("curl");
  const PATH = `${dirname(curl.path)}:${process.env["PATH"]}`;
  const LD_LIBRARY_PATH = curl.env["LD_LIBRARY_PATH"] ?? "";
  const shell = service.shell.in(".", { PATH, LD_LIBRARY_PATH });
  await shell.run(step(guide, "counter add hits"));
  // If a busy host triggers an election, this moves the leadership back to `n1`.
  await service.follow("quorate members prioritize n1 10");
  const published = await shell.run("docker compose port n2 8101");
  const url = `https://localhost:${published.trim().split(":")[1]}`;
  const host = { shell: await setUpClients(shell, url), url };
  await untilFollower(host);

  const example = step(guide, "curl --cacert", { "https://localhost:8101": url });
  expect(await shell.run(example)).toMatch(/tolerates 1 more failure.*"value":1/s);
  // The tutorial expects this counter to be new.
  await host.shell.run("quorate-counter counter delete hits");
  return host;
}

/** The guides assume an open cluster, so supply the token and CA without changing the commands. */
async function setUpClients(shell: Shell, url: string): Promise<Shell> {
  const cli = `"${process.execPath}" "${root}/apps/counter/dist/bin.js"`;
  shell.write("quorate-counter", `#!/bin/sh\nexec ${cli} "$@"\n`);
  await shell.run("chmod +x quorate-counter");
  const curlOptions = [
    "cacert = tls/ca.pem",
    `oauth2-bearer = ${shell.read("operator.token").trim()}`,
    "no-progress-meter",
    'write-out = "\\n%{http_code}"',
  ];
  shell.write(".curlrc", curlOptions.join("\n"));
  return shell.in(".", {
    PATH: await shell.run('printf %s "$PWD:$PATH"'),
    CURL_HOME: shell.folder,
    QUORATE_ENDPOINTS: url,
    QUORATE_CA_FILE: "tls/ca.pem",
    QUORATE_TOKEN_FILE: "operator.token",
  });
}

async function untilFollower({ shell, url }: Host): Promise<void> {
  const readRole = async () => {
    const [body = ""] = (await shell.run(`curl ${url}/v1/status`)).split(/\n\d+$/);
    return JSON.parse(body).role;
  };
  await expect.poll(readRole).toBe("follower");
}

/** Recreates the counter and register that placeholders refer to, in case they were deleted. */
async function resetExamples({ shell, url }: Host): Promise<void> {
  const ttlMs = 3_600_000;
  const writes = [
    { type: "increment", name: exampleKey, ttlMs },
    { type: "put", key: exampleKey, value: 1, ttlMs },
  ];
  const output = await shell.run(`curl ${url}/v1/batch --json '${JSON.stringify({ writes })}'`);
  expect(output).toMatch(/\n200$/);
}

/** Uses a soft assertion, so that one run reports every command that's broken. */
async function expectToWork(host: Host, command: Command): Promise<void> {
  const { source, script } = command;
  const expected = expectedOutput(command);
  const output = isStream.test(script)
    ? await readStream(host, script, expected)
    : await host.shell.run(`set +e; ${script} 2>&1; printf "\\nexit $?"`);
  expect.soft(output, `${source}: ${script}`).toMatch(expected);
}

/** Unless it's a stream, a command's output ends with curl's HTTP status and the exit code. */
function expectedOutput({ script, comment }: Command): RegExp {
  if (isStream.test(script)) return new RegExp(exampleKey);
  if (script.includes("Prefer: redirect")) return /location: https:\/\/n[13]:.*\n307\nexit 0$/is;
  if (script.startsWith("curl")) return /\n20\d\nexit 0$/;
  if (script.endsWith(" status")) return /tolerates 1 more failure.*\nexit 0$/s;
  // The CLI exits with code 5 when a precondition fails.
  if (comment.startsWith("fails")) return /\nexit 5$/;
  const showsExactOutput = /^(\d+|"\w+")$/.test(comment) && !script.includes(" ttl ");
  return showsExactOutput ? new RegExp(`^${comment}\n\nexit 0$`) : /\nexit 0$/;
}

/** Runs a watch or change feed until it exits or its output matches, and returns the output. */
async function readStream({ shell }: Host, script: string, pattern: RegExp): Promise<string> {
  const child = shell.start(`exec ${script} 2>&1`);
  onTestFinished(() => void child.kill());
  let output = "";
  for await (const bytes of child.stdout) {
    output += bytes;
    if (pattern.test(output)) break;
  }
  child.kill();
  return output;
}

async function runProgram({ shell, url }: Host, code: string): Promise<void> {
  const token = JSON.stringify(shell.read("operator.token").trim());
  const ca = JSON.stringify(shell.read("tls/ca.pem"));
  const PROGRAM = code
    .replace(urlInGuides, url)
    .replace("endpoints:", `token: ${token}, tls: { ca: ${ca} }, endpoints:`);
  const node = `"${process.execPath}" --input-type=module-typescript`;
  // Run it in this package, where its imports can be resolved.
  await shell.in(import.meta.dirname, { PROGRAM }).run(`${node} --eval "$PROGRAM"`);
}
