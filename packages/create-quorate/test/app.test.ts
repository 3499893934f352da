// Runs the application of the template as a process, and tests its routes, its input checks and its
// stop.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreePorts } from "@quorate/demo/ports";
import { expect, onTestFinished, test } from "vitest";

const main = join(import.meta.dirname, "../templates/app/src/main.ts");

async function launch(variables: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-app-"));
  const [port] = await findFreePorts(1);
  const cache = process.env["NODE_COMPILE_CACHE"];
  const env = { NODE_COMPILE_CACHE: cache, PORT: String(port), ...variables };
  const child = spawn(process.execPath, ["--conditions=quorate-source", main], { cwd, env });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  const ended = once(child, "close").then(() => ({ exitCode: child.exitCode, output }));
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal);
    return ended;
  };
  onTestFinished(async () => {
    await stop("SIGKILL");
    rmSync(cwd, { recursive: true });
  });
  /** With a body, the request is a POST. */
  const request = async (path: string, body?: string) => {
    const init = body === undefined ? {} : { method: "POST", body };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, init);
    return { status: response.status, body: await response.json() };
  };
  const printed = (text: string) => expect.poll(() => output).toContain(text);
  return { ended, stop, request, printed };
}

test("alone, it books a seat once, rejects wrong input, and exits with 0 at SIGTERM", async () => {
  const { request, printed, stop } = await launch();
  await printed("ready");
  const book = async (body: string) => (await request("/bookings", body)).status;

  expect((await request("/readyz")).status).toBe(200);
  expect(await book('{"seat": "12", "guest": "Ada"}')).toBe(201);
  expect(await book('{"seat": "12", "guest": "Ben"}')).toBe(409);
  const wrong = ["", "{", "null", "[]", '{"seat": 1}', '{"seat": "1", "guest": "A", "more": 1}'];
  const deep = "[".repeat(1000) + "]".repeat(1000);
  for (const body of [...wrong, deep]) expect([body, await book(body)]).toEqual([body, 400]);
  expect(await book(" ".repeat(5000))).toBe(413);
  expect((await request("/bookings/12")).body).toEqual({ seat: "12", guest: "Ada" });
  expect((await request(`/bookings/${"1".repeat(5000)}`)).status).toBe(404);

  expect((await stop("SIGTERM")).exitCode).toBe(0);
});

test("without its peers, it is not ready, and still exits with 0 at SIGTERM", async () => {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const SECRET = crypto.getRandomValues(Buffer.alloc(32)).toString("base64");
  const instance = await launch({ PEERS: addresses.join(), LISTEN: addresses[0] ?? "", SECRET });
  await instance.printed("listening");

  expect((await instance.request("/readyz")).status).toBe(503);
  const output: unknown = expect.not.stringMatching(/QUORATE_CLOSED|^\s+at /m);
  expect(await instance.stop("SIGTERM")).toEqual({ exitCode: 0, output });
});

test.each([
  [{ PORT: "http" }, "PORT must be a number"],
  [{ PEERS: "app.internal:7100" }, "openssl rand -base64 32"],
])("with the variables %j, it exits with the remedy", async (variables, remedy) => {
  const { ended } = await launch(variables);
  expect(await ended).toEqual({ exitCode: 1, output: expect.stringContaining(remedy) });
});
