// Starts the counter service with the config file, certificates, tokens and data that an earlier
// release wrote. Only the ports are replaced.

import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { start } from "@quorate/testkit/processes";
import { expect, onTestFinished, test } from "vitest";
import { copySample, places } from "./samples.ts";

type Sent = { readonly method?: string; readonly body?: string; readonly key?: string };
type Credentials = { readonly token?: string; readonly cert?: string; readonly key?: string };
type Answer = { readonly status: number | undefined; readonly body: unknown };

const settings = { theme: "dark", limits: { z: 1.5, a: [null, "Zoë"] } };

async function startService() {
  const cwd = copySample("format-1", "service");
  const read = (path: string) => readFileSync(join(cwd, path), "utf8");
  const [peer, http, client] = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const members = JSON.stringify({ n1: { peer, http: `https://${http}`, client } });
  const env = { QUORATE_CONFIG: "cluster.json", QUORATE_ID: "n1", QUORATE_MEMBERS: members };
  const bin = fileURLToPath(new URL("bin.ts", import.meta.resolve("@quorate/counter")));
  const service = start([process.execPath, "--conditions=quorate-source", bin, "start"], {
    cwd,
    env,
  });
  onTestFinished(async () => service[Symbol.asyncDispose]());

  async function send(credentials: Credentials, path: string, sent: Sent = {}): Promise<Answer> {
    const { token, ...certificate } = credentials;
    const { method = "GET", body, key } = sent;
    const headers = {
      "content-type": "application/json",
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
      ...(key !== undefined && { "idempotency-key": key }),
    };
    const options = { ...certificate, ca: read("tls/ca.pem"), method, headers, agent: false };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`https://${http}${path}`, options, resolve).on("error", reject).end(body);
    });
    return { status: response.statusCode, body: await json(response) };
  }

  const tokenOf = (name: string): Credentials => ({ token: read(`${name}.token`).trim() });
  const ready = eventually(async () => {
    expect(await send(tokenOf("operator"), "/readyz")).toMatchObject({ status: 200 });
  });
  const ended = await Promise.race([ready, service.ended]);
  expect(ended, "the service didn't start").toBeUndefined();
  return { read, tokenOf, send };
}

test("every counter and register is there, and retries don't change them", async () => {
  const { send, tokenOf } = await startService();
  for (const place of places) {
    // Both clients used the same key, which works because each token has its own keys.
    const add = { method: "POST", key: `${place}-add` };
    const writer = tokenOf("writer");
    const retries = [
      await send(writer, `/v1/counters/${place}/increments`, { ...add, body: '{"by":5}' }),
      await send(tokenOf("shop"), `/v1/counters/shop%2F${place}/increments`, {
        ...add,
        body: '{"ttlMs":86400000,"by":7}',
      }),
      await send(writer, `/v1/registers/${place}`, {
        method: "PUT",
        key: `${place}-set`,
        body: JSON.stringify({ value: settings }),
      }),
    ];
    expect(retries.map(({ status }) => status)).toEqual([200, 200, 201]);
  }
  const reader = tokenOf("prometheus");
  expect((await send(reader, "/v1/counters")).body).toMatchObject({
    counters: [
      { name: "shop/snapshot", value: 7 },
      { name: "shop/tail", value: 7 },
      { name: "snapshot", value: 5 },
      { name: "tail", value: 5 },
    ],
  });
  expect((await send(reader, "/v1/registers")).body).toMatchObject({
    registers: [
      { key: "snapshot", value: settings, revision: 3 },
      { key: "tail", value: settings, revision: 6 },
    ],
  });
});

test("each token and certificate has its role, and can write if it could before", async () => {
  const { read, send, tokenOf } = await startService();
  const add = (credentials: Credentials, name: string) =>
    send(credentials, `/v1/counters/${name}/increments`, { method: "POST", body: '{"by":1}' });
  const billing = { cert: read("tls/client-billing.pem"), key: read("tls/client-billing-key.pem") };

  expect(await add({}, "tail")).toMatchObject({ status: 401 });
  expect(await add(tokenOf("prometheus"), "tail")).toMatchObject({ status: 403 });
  expect(await add(tokenOf("shop"), "tail")).toMatchObject({ status: 403 });
  expect(await add(tokenOf("shop"), "shop%2Ftail")).toMatchObject({ body: { value: 8 } });
  expect(await add(tokenOf("writer"), "tail")).toMatchObject({ body: { value: 6 } });
  expect(await add(billing, "tail")).toMatchObject({ body: { value: 7 } });

  const snapshot = { method: "POST", body: "{}" };
  expect(await send(tokenOf("writer"), "/v1/cluster/snapshot", snapshot)).toMatchObject({
    status: 403,
  });
  expect(await send(tokenOf("operator"), "/v1/cluster/snapshot", snapshot)).toMatchObject({
    status: 200,
  });
});
