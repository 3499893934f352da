// Hono's `bodyLimit`, which the guides recommend, copies any request without a Content-Length.

import { once } from "node:events";
import { request as httpRequest, type RequestOptions } from "node:http";
import { text } from "node:stream/consumers";
import { bodyLimit } from "hono/body-limit";
import { expect, onTestFinished, test, vi } from "vitest";
import { Hono } from "../../src/http/index.ts";
import { serve, type ServeOptions } from "../../src/index.ts";
import { singleMember } from "../support/single-member.ts";

const limit = bodyLimit({ maxSize: 10 });
const echo = () => new Hono().all("/echo", async (c) => c.text(`got ${await c.req.text()}`));
const chunked = { method: "POST", headers: { "transfer-encoding": "chunked" } };

async function start(options: ServeOptions) {
  const service = await serve(await singleMember(), { http: 0, ...options });
  onTestFinished(() => service.close());
  return async (details: RequestOptions, body?: string) => {
    const request = httpRequest(`${service.url}/echo`, { agent: false, ...details }).end(body);
    const [response] = await once(request, "response");
    return { status: response.statusCode, body: await text(response) };
  };
}

test.each<[string, ServeOptions]>([
  ["in the app", { routes: new Hono().use(limit).route("/", echo()) }],
  ["before authentication", { routes: echo(), beforeAuthentication: [limit] }],
])("`bodyLimit` %s only rejects bodies that are too large", async (_name, options) => {
  const send = await start(options);

  expect(await send({ method: "DELETE" })).toEqual({ status: 200, body: "got " });
  expect(await send({ method: "OPTIONS" })).toEqual({ status: 200, body: "got " });
  expect(await send(chunked)).toEqual({ status: 200, body: "got " });
  expect(await send(chunked, "short")).toEqual({ status: 200, body: "got short" });
  expect(await send(chunked, "far too long")).toMatchObject({ status: 413 });
});

test("a URL that contains a password is the client's mistake", async () => {
  const onDefect = vi.fn<(error: unknown) => void>();
  const send = await start({ routes: echo(), onDefect });

  const response = await send({ ...chunked, path: "http://ann:secret@localhost/echo" }, "short");
  expect(response).toEqual({ status: 400, body: expect.stringContaining("Authorization header") });
  expect(onDefect).not.toHaveBeenCalled();
});
