// The routes behind the data on the cluster page, and who may use them.

import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@quorate/client";
import { expect, onTestFinished, test } from "vitest";
import type { RunningService } from "../../src/index.ts";
import { servedMember } from "../support/data-service.ts";

async function send(service: RunningService, token: string, path: string, json?: object) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const posting = json && { method: "POST", body: JSON.stringify(json) };
  const response = await fetch(`${service.url}${path}`, { headers, ...posting });
  return { ...Object(await response.json()), status: response.status };
}

const rowsPath = "/v1/read/quorate/rows";

test("the contents name the tables and the locks of any state, and the role", async () => {
  const { service } = await servedMember();
  expect(await send(service, "write", "/v1/data")).toEqual({
    status: 200,
    role: "write",
    tables: ["shop.stock"],
    hiddenTables: 1,
    locks: "leases",
    hasDatabase: false,
  });
});

test.each(["/v1/data", "/v1/status/usage", rowsPath])("%s needs a token", async (path) => {
  const { service } = await servedMember();
  expect(await send(service, "guess", path)).toMatchObject({ status: 401 });
});

test("a rule that hides a change feed hides the name and the rows, on both ports", async () => {
  const { service } = await servedMember({
    client: 0,
    authorize: { allow: ({ type, path }) => type !== "changes" || path !== "shop.secrets" },
  });
  const contents = await send(service, "admin", "/v1/data");
  expect(contents).toMatchObject({ tables: ["shop.stock"], hiddenTables: 1 });
  const forbidden = { code: "QUORATE_FORBIDDEN" };
  const secrets = { table: "shop.secrets" };
  expect(await send(service, "admin", rowsPath, secrets)).toMatchObject(forbidden);
  const watchPath = `/v1/watch/quorate/rows?input=${JSON.stringify(secrets)}`;
  expect(await send(service, "admin", watchPath)).toMatchObject(forbidden);
  const stock = await send(service, "read", rowsPath, { table: "shop.stock" });
  expect(stock).toMatchObject({ result: { keys: 0, rows: [] } });

  const client = connect({ endpoints: [service.clientUrl ?? ""], token: "admin" });
  onTestFinished(() => client.close());
  await expect(Object(client.read).quorate.rows(secrets)).rejects.toMatchObject(forbidden);
});

test.each(["nope", "lockClaims", "lockCounters", "lockJobs"])(
  "leases.%s has no rows and no feed, and the error names no other table",
  async (name) => {
    const { service } = await servedMember({ client: 0 });
    const unknown = { code: "QUORATE_NOT_DEFINED", reason: "query" };
    const input = { table: `leases.${name}` };
    const rows = await send(service, "admin", rowsPath, input);
    expect(rows).toMatchObject(unknown);
    const feed = await send(service, "admin", `/v1/changes/leases/${name}`);
    expect(feed).toMatchObject(unknown);
    expect(JSON.stringify([rows, feed])).not.toContain("secrets");

    const client = connect({ endpoints: [service.clientUrl ?? ""], token: "admin" });
    onTestFinished(() => client.close());
    await expect(Object(client.read).quorate.rows(input)).rejects.toMatchObject({
      code: unknown.code,
      details: { reason: "query" },
    });
  },
);

test("a user whom the application does not recognize sees no table", async () => {
  const authorize = { identify: () => undefined, allow: () => true };
  const { service } = await servedMember({ authorize });
  expect(await send(service, "read", "/v1/data")).toMatchObject({ tables: [], hiddenTables: 2 });
});

test("SQL needs the role admin, and a database", async () => {
  const { service } = await servedMember();
  const run = (token: string) => send(service, token, "/v1/data/sql", { sql: "select 1" });
  expect(await run("write")).toMatchObject({ status: 403 });
  expect(await run("admin")).toMatchObject({ status: 404, code: "QUORATE_NOT_FOUND" });
});

test("the usage has the quotas, and the disk while the data directory can be read", async () => {
  const { node, service } = await servedMember();
  await node.call.shop.set({ tea: 1 });
  const directory = await mkdtemp(join(tmpdir(), "quorate-usage-"));
  await mkdir(join(directory, "log"));
  await writeFile(join(directory, "log", "segment"), randomBytes(100_000), { flush: true });
  node.dataDirectory = directory;
  const usage = await send(service, "read", "/v1/status/usage");
  await rm(directory, { recursive: true });

  const stateBytes = { used: node.machine.size().bytes, limit: node.machine.limits.maxStateBytes };
  expect(usage).toMatchObject({ keys: 1, stateBytes, sessions: { limit: 10_000 } });
  expect(usage.disk.dataBytes).toBeGreaterThanOrEqual(100_000);
  expect(usage.disk.totalBytes).toBeGreaterThan(usage.disk.freeBytes);
  const later = await send(service, "read", "/v1/status/usage");
  expect(later).toMatchObject({ status: 200, keys: 1 });
  expect(later.disk).toBeUndefined();
});

test("results and problems end with a newline, for the prompt after curl", async () => {
  const { service } = await servedMember();
  const headers = { authorization: "Bearer admin" };
  for (const path of ["/v1/data", "/v1/status", "/v1/status/usage", "/livez", "/missing"]) {
    const response = await fetch(`${service.url}${path}`, { headers });
    expect(await response.text()).toMatch(/\}\n$/);
  }
});
