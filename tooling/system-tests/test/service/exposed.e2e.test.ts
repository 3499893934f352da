// A node in a hostile network. The routes come from the running service, so that new ones are
// tested too.

import { hash } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { helloFrame, MessageWriter } from "@quorate/client/protocol";
import { startService } from "@quorate/counter";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { hashToken } from "@quorate/server";
import { roles } from "@quorate/server/internal";
import { afterAll, expect, test } from "vitest";

const defects: unknown[] = [];
const id = "private-node";
const access = {
  tokens: roles.map((role) => ({ name: role, role, hash: hashToken(role) })),
  limits: { maxWatches: 1 },
};
const service = await startService({
  cluster: "private-cluster",
  id,
  members: { [id]: { peer: id, http: "http://private-host" } },
  storage: memoryLogStorage(),
  transport: memoryNetwork().transport(id),
  http: 0,
  client: 0,
  access,
  onAudit: () => {},
  onEvent: () => {},
  onDefect: (error) => defects.push(error),
});
afterAll(() => service.close());
await service.node.ready();

const lineOf = ({ method, path }: { method: string; path: string }): string =>
  `${method} ${path.replaceAll(/:\w+/g, "x")}`;
const routes = service.routes.filter(({ path }) => path !== "/livez" && path !== "/readyz");
const bearer = (token = "admin"): string => `authorization: Bearer ${token}`;
const json = "content-type: application/json";

function request(line: string, headers: readonly string[] = [], body?: string): string {
  const length = body === undefined ? [] : [`content-length: ${body.length}`];
  return [
    `${line} HTTP/1.1`,
    "host: 127.0.0.1",
    "connection: close",
    ...length,
    ...headers,
    "",
    body ?? "",
  ].join("\r\n");
}

function open(url = service.url) {
  return connect(Number(new URL(url ?? "").port), "127.0.0.1")
    .setEncoding("latin1")
    .on("error", () => {});
}

/**
 * Sends one byte for each character, and returns all bytes until the node closes the connection.
 */
function send(bytes: string | Uint8Array, url = service.url): Promise<string> {
  let received = "";
  const socket = open(url).on("data", (part: string) => void (received += part));
  socket.write(bytes, "latin1");
  return new Promise((resolve) => void socket.on("close", () => resolve(received)));
}

const oddLines = [
  "GET /unknown",
  "POST /livez",
  "OPTIONS /v1/status",
  "GET /livez/../v1/status",
  "GET //livez",
  "GET /v1/status?/livez",
  "GET /v1/status?access_token=admin",
];

test.each([...routes.map(lineOf), ...oddLines])(
  "%s reveals nothing without a token",
  async (line) => {
    const response = await send(request(line));
    expect(response).toMatch(
      /^HTTP\/1.1 401 .*www-authenticate: Bearer.*"code":"QUORATE_UNAUTHENTICATED"/is,
    );
    expect(response).not.toMatch(/private-|raft-/i);
    expect(await send(request(line.replace("GET", "HEAD"), [bearer("wrong")]))).toMatch(
      /^HTTP\/1.1 401 /,
    );
  },
);

test("an encoded dot segment is refused without revealing anything", async () => {
  const response = await send(request("GET /livez/%2e%2e/v1/status"));
  expect(response).toMatch(/^HTTP\/1.1 400 .*"code":"QUORATE_REQUEST_INVALID"/s);
  expect(response).not.toMatch(/private-|raft-/i);
});

test.each(["http://private-host", "http://127.0.0.1", "https://other.example"])(
  "a page of %s gets the same 401 as any client without a token, also for its preflight",
  async (origin) => {
    for (const line of ["OPTIONS /v1/client", "POST /v1/client"]) {
      const responses = await Promise.all([
        send(request(line, [`origin: ${origin}`])),
        send(request(line)),
      ]);
      const [fromPage, plain] = responses.map((response) => response.replace(/^date: .*$/im, ""));
      expect(fromPage).toMatch(/^HTTP\/1.1 401 /);
      expect(fromPage).toBe(plain);
    }
  },
);

test("a browser without a token gets 401, with a page that contains nothing of this cluster", async () => {
  const response = await send(request("GET /", ["accept: text/html"]));
  expect(response).toMatch(/^HTTP\/1.1 401 .*Enter a token/s);
  expect(response).not.toMatch(/private-|raft-/i);
});

const weakerToken = { monitor: undefined, read: "monitor", write: "read", admin: "write" };

test.each(routes.filter(({ role }) => role !== "monitor"))(
  "$method $path needs the role $role",
  async (route) => {
    expect(await send(request(lineOf(route), [bearer(weakerToken[route.role])]))).toContain(
      '"code":"QUORATE_FORBIDDEN"',
    );
  },
);

test("all routes of the cluster need the role admin, except the list of members", () => {
  const weak = routes.filter(
    ({ path, role }) => path.startsWith("/v1/cluster") && role !== "admin",
  );
  expect(weak.map(lineOf)).toEqual(["GET /v1/cluster/members"]);
});

function requestsFrame(kind: number, content: string): Uint8Array {
  const frames = new MessageWriter("requests");
  frames.add(1, kind, Buffer.from(content, "latin1"));
  return frames.take();
}

test.each([
  ["a hello without a token", helloFrame()],
  ["a wrong token", helloFrame("wrong")],
  ["no hello", new Uint8Array()],
])("the client port reveals nothing after %s", async (_title, hello) => {
  const response = await send(Buffer.concat([hello, requestsFrame(5, "")]), service.clientUrl);
  expect(response).toContain('"code":"QUORATE_');
  expect(response).not.toContain("private-");
});

type Draw = { readonly line: string; readonly noise: string; readonly word: string };
const put = (body: string, headers = [json]): string =>
  request("PUT /v1/registers/x", [bearer(), ...headers], body);
const raw = (body: string): string =>
  request("POST /v1/client", [bearer(), "content-type: application/octet-stream"], body);

/** Each returns a request that must fail: text for the HTTP port, bytes for the client port. */
const attacks: readonly ((draw: Draw) => string | Uint8Array)[] = [
  ({ line, noise }) => request(line, [json], noise),
  ({ line, word }) => request(line, [bearer(word.repeat(40))]),
  ({ line, word }) => request(line, [bearer(`quorate-member.${`${word}.`.repeat(100)}`)]),
  ({ line, word }) => request(line, [`authorization: Basic ${word}`, "x-forwarded-for: 127.0.0.1"]),
  ({ line, noise }) => request(line, [bearer(), `x: \0${noise}`]),
  ({ line, word }) => request(line, [bearer(), `cookie: ${word.repeat(300)}`]),
  ({ line }) => request(line, [bearer(), "transfer-encoding: chunked"], "0\r\n\r\n"),
  ({ line }) => request(line, [bearer(), "content-length: -1"]),
  ({ line, word }) => request(line, [bearer(), `expect: ${word}`]),
  ({ line }) => request(line, ["connection: upgrade", "upgrade: websocket"]),
  ({ noise }) => `\x16${noise}`,
  ({ word }) => request(`CONNECT ${word}:443`),
  ({ word }) => request(`GET /${word}/../../etc/passwd`, [bearer()]),
  ({ word }) => request(`GET /v1/counters/%ff${word}`, [bearer()]),
  ({ word }) => request(`GET /v1/registers/x?consistency=${word}`, [bearer()]),
  ({ word }) => request(`POST /v1/call/__proto__/${word}`, [bearer(), json], "{}"),
  ({ word }) => request(`POST /v1/read/${word}/constructor`, [bearer(), json], "{}"),
  ({ word }) => request(`DELETE /v1/cluster/members/${word}`, [bearer("write")]),
  ({ word }) =>
    request("POST /v1/cluster/members", [bearer(), json], `{"id":["${word}"],"__proto__":{}}`),
  () => request("POST /v1/counters/x/increments", [bearer(), json], '{"by":1e999}'),
  () => request("PUT /v1/registers/x", [bearer(), json, "content-length: 99999999999"]),
  ({ noise }) => put(`{"value":${noise}`),
  () => put(`{"value":${"[".repeat(5000)}`),
  ({ noise }) => put(noise, [json, "content-encoding: gzip"]),
  ({ word }) => put('{"value":1}', [json, `origin: https://${word}.example`]),
  ({ noise }) => raw(`\xff${noise}`),
  ({ noise }) => Buffer.from(noise, "latin1"),
  ({ word }) => helloFrame(word),
  ({ noise }) => Buffer.concat([helloFrame("admin"), requestsFrame(99, noise)]),
];

/**
 * Sends the requests with these numbers, 20 at a time. Returns those that were not rejected with a
 * code.
 */
async function attack(from: number, count: number): Promise<readonly string[]> {
  const wrong: string[] = [];
  const numbers = Array.from({ length: count }, (_, offset) => from + offset).values();
  const attacker = async (): Promise<void> => {
    for (const number of numbers) {
      const bytes = hash("sha512", String(number), "buffer");
      const line = routes.map(lineOf)[bytes.readUint16BE() % routes.length] ?? "";
      const sent =
        attacks[number % attacks.length]?.({
          line,
          noise: bytes.toString("latin1"),
          word: bytes.toString("hex", 0, 30),
        }) ?? "";
      const isHttp = typeof sent === "string";
      const response = await send(sent, isHttp ? service.url : service.clientUrl);
      const isRejected =
        /"code":"QUORATE_(?!INTERNAL)/.test(response) &&
        (!isHttp || /^HTTP\/1.1 [45]\d\d /.test(response));
      if (!isRejected && wrong.length < 5) {
        wrong.push(`request ${number}: ${String(sent).slice(0, 200)} → ${response}`);
      }
    }
  };
  await Promise.all(Array.from({ length: 20 }, attacker));
  return wrong;
}

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

function usedMiB(): number {
  collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
}

const requests = 10_000;

test(`${requests} hostile requests get errors with codes, change nothing, and leave the memory flat`, {
  timeout: 300_000,
}, async () => {
  const stateHash = service.node.machine.stateHash();
  expect(await attack(0, 1500)).toEqual([]);
  const warmMiB = usedMiB();
  expect(await attack(1500, requests - 1500)).toEqual([]);
  // Closed connections are released after a moment. 2 MiB are 250 bytes for each of 8,500 requests.
  await expect.poll(() => usedMiB() - warmMiB, { timeout: 30_000, interval: 300 }).toBeLessThan(2);
  expect(service.node.machine.stateHash()).toBe(stateHash);
  expect(defects).toEqual([]);
});

test("clients that reset their connections leave no watch and no defect behind", async () => {
  const watch = 'GET /v1/watch/counters/get?input="x"';
  const cut = [
    request(watch, [bearer()]),
    request("CONNECT x:443"),
    raw("12345").slice(0, -2),
    put("12345").slice(0, -2),
    request("POST /v1/cluster/members", [bearer(), json], "12345").slice(0, -2),
  ];
  for (const bytes of Array.from({ length: 20 }, () => cut).flat()) {
    const socket = open();
    await once(socket, "connect");
    socket.write(bytes, () => socket.resetAndDestroy());
  }
  const firstBytes = async (): Promise<unknown> => {
    const socket = open();
    socket.write(request(watch, [bearer()]));
    return (await once(socket, "data").finally(() => socket.destroy()))[0];
  };
  await expect.poll(firstBytes, { timeout: 20_000 }).toMatch(/^HTTP\/1.1 200 /);
  expect(defects).toEqual([]);
});

test("without a token, /livez responds and /readyz has only a status code", async () => {
  const probe = async (path: string) => {
    const response = await fetch(`${service.url}${path}`);
    return [response.status, await response.text()];
  };
  await expect.poll(() => probe("/readyz"), { timeout: 20_000 }).toEqual([200, ""]);
  await service.drain();
  expect(await probe("/livez")).toEqual([200, '{"status":"ok"}\n']);
  expect(await probe("/readyz")).toEqual([503, ""]);
  expect(await send(request("GET /readyz", [bearer("read")]))).toContain("shutting down");
});
