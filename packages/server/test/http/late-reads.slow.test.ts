// However and whenever a handler reads a request's body, it never mistakes part of it for all.

import { once } from "node:events";
import { connect } from "node:net";
import { buffer, text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import type { Context } from "hono";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { Hono, readJson, type ServiceEnv } from "../../src/http/index.ts";
import { hashToken, serve } from "../../src/index.ts";
import { singleMember } from "../support/single-member.ts";

const UNAVAILABLE = /no longer available.*before responding/;
const tokens = [
  { name: "plain", role: "write", hash: hashToken("plain") },
  { name: "metered", role: "write", hash: hashToken("metered"), limits: { bytesPerSecond: 1e9 } },
] as const;

const readers: [string, (c: Context) => Promise<unknown>][] = [
  ["text", async (c) => c.req.raw.text()],
  ["bytes", async (c) => Buffer.from(await c.req.raw.bytes()).toString()],
  ["body", async (c) => new Response(c.req.raw.body).text()],
  ["for await", async (c) => text(c.req.raw.body ?? new ReadableStream())],
  ["clone", async (c) => c.req.raw.clone().text()],
];

const framings = {
  sized: (body: string) => `content-length: ${body.length}\r\n\r\n${body}`,
  chunked: (body: string) =>
    `transfer-encoding: chunked\r\n\r\n${body.length.toString(16)}\r\n${body}\r\n0\r\n\r\n`,
};

type Handler = (c: Context<ServiceEnv>) => unknown;

let currentHandler: Handler;
const routes = new Hono<ServiceEnv>().post("/", async (c) => {
  await currentHandler(c);
  return c.body(null, 202);
});
const service = await serve(await singleMember(), { http: 0, routes, access: { tokens } });
afterAll(() => service.close());

/** Sends a request in a single write, so that it has all arrived by the time the handler runs. */
async function send(token: string, framed: string, handler: Handler) {
  currentHandler = handler;
  const { hostname, port } = new URL(String(service.url));
  const socket = connect(Number(port), hostname).resume();
  onTestFinished(() => void socket.destroy());
  const headers = `host: localhost\r\nauthorization: Bearer ${token}\r\ncontent-type: application/json`;
  socket.write(`POST / HTTP/1.1\r\n${headers}\r\n${framed}`);
  return socket;
}

const closed = (c: Context<ServiceEnv>) =>
  new Promise((resolve) => c.env.outgoing?.once("close", resolve));

function outcome() {
  const { promise, resolve } = Promise.withResolvers<PromiseSettledResult<unknown>>();
  const settle = (reading: Promise<unknown>) =>
    void Promise.allSettled([reading]).then(([result]) => resolve(result));
  return { result: promise, settle };
}

/** Sends all but the end of a body and disconnects, and only then lets the handler read it. */
async function readAbandoned(
  token: string,
  framed: string,
  read: (c: Context) => Promise<unknown>,
) {
  const { result, settle } = outcome();
  const started = Promise.withResolvers<void>();
  const socket = await send(token, framed.slice(0, -3), async (c) => {
    started.resolve();
    await closed(c);
    settle(read(c));
    await result;
  });
  await started.promise;
  socket.destroy();
  return result;
}

describe.each([
  ["sized", "plain"],
  ["sized", "metered"],
  ["chunked", "plain"],
  ["chunked", "metered"],
] as const)("a %s body from a %s client", (framing, token) => {
  const framed = framings[framing]('"hello"');

  describe.each(readers)("read with `%s`", (_name, read) => {
    test("is whole if the handler starts to read it and responds straight away", async () => {
      const { result, settle } = outcome();
      await send(token, framed, (c) => settle(read(c)));

      expect(await result).toEqual({ status: "fulfilled", value: '"hello"' });
    });

    test.each(["finish", "close"])("fails after the response's `%s` event", async (event) => {
      const { result, settle } = outcome();
      await send(token, framed, (c) => c.env.outgoing?.once(event, () => settle(read(c))));

      expect(await result).toMatchObject({
        reason: { message: expect.stringMatching(UNAVAILABLE) },
      });
    });

    test("fails after the client has abandoned the upload", async () => {
      expect(await readAbandoned(token, framed, read)).toMatchObject({
        reason: { message: expect.stringMatching(UNAVAILABLE) },
      });
    });

    test("fails after `readJson` has consumed it", async () => {
      const { result, settle } = outcome();
      await send(token, framed, async (c) => {
        await readJson(c);
        settle(read(c));
      });

      expect(await result).toMatchObject({ reason: expect.any(TypeError) });
    });
  });

  test("isn't blamed on the route if the client leaves before `readJson` starts", async () => {
    expect(await readAbandoned(token, framed, readJson)).toMatchObject({
      reason: { code: "QUORATE_REQUEST_INVALID" },
    });
  });
});

test("a handler that has begun to read a body can finish after it has responded", async () => {
  const pieces = 8000;
  const framed = `transfer-encoding: chunked\r\n\r\n${"a\r\n0123456789\r\n".repeat(pieces)}0\r\n\r\n`;
  const { result, settle } = outcome();
  await send("plain", framed, async (c) => {
    const body = c.req.raw.body ?? new ReadableStream();
    const reader = body.getReader();
    const first = await reader.read();
    reader.releaseLock();
    const readRest = async () => {
      await closed(c);
      return Buffer.concat([first.value, await buffer(body)]).length;
    };
    settle(readRest());
  });

  expect(await result).toEqual({ status: "fulfilled", value: pieces * 10 });
});

test("a client can't cause an unhandled rejection by abandoning its upload after the response", async () => {
  const onFailure = vi.fn<() => void>();
  const disconnected = Promise.withResolvers();
  const socket = await send("plain", framings.sized('"hello"').slice(0, -3), (c) => {
    c.req.text().catch(onFailure);
    c.env.incoming?.socket.once("close", disconnected.resolve);
  });
  await once(socket, "data");
  socket.destroy();
  await disconnected.promise;
  await setImmediate();

  expect(onFailure).not.toHaveBeenCalled();
});
