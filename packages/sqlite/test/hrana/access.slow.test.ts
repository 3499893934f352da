// Tokens, roles, the option `authorize` and batons decide what a caller of Hrana may do.

import { createClient } from "@libsql/client";
import { createToken, serve } from "@quorate/server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, it, onTestFinished } from "vitest";
import { Batons } from "../../src/hrana/batons.ts";
import { hrana } from "../../src/hrana/index.ts";
import { Stream } from "../../src/hrana/stream.ts";
import { openDatabase } from "../../src/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table orders (item text); insert into orders values ('tea')"];
const forbidden = { code: "QUORATE_FORBIDDEN" };
const requestsOf = (...statements: string[]) =>
  statements.map((sql) => ({ type: "execute", stmt: { sql } }));

describe("the client of libsql at a real port", () => {
  it("needs a token", async () => {
    await using db = await openDatabase({ data: temporaryDirectory() });
    const { token, hash } = createToken();
    const access = { tokens: [{ name: "shop", role: "write", hash }] } as const;
    await using service = await serve(db.node, { http: 0, access, routes: hrana(db) });
    const url = String(service.url);
    const client = createClient({ url, authToken: token });
    onTestFinished(() => client.close());

    const tx = await client.transaction("write");
    await tx.executeMultiple(schema.join());
    await tx.commit();

    expect(await db.sql`select * from orders`).toEqual([{ item: "tea" }]);
    const headers = { authorization: `Bearer ${token}` };
    expect((await fetch(`${url}/v2`, { headers })).status).toBe(200);
    expect((await fetch(`${url}/v3`, { headers })).status).toBe(200);
    expect((await fetch(`${url}/v3/cursor`, { method: "POST", body: "{}" })).status).toBe(401);
    await expect(createClient({ url }).execute("select 1")).rejects.toThrow("401");
    await expect(createClient({ url, authToken: "x" }).execute("select 1")).rejects.toThrow("401");
  });
});

describe("the role read", () => {
  it("cannot write in any way", async () => {
    const cluster = await VirtualCluster.start(schema);
    const client = (await HranaService.start(cluster.follower)).client("read");
    const writes = ["with t as (select 1) delete from orders", "pragma user_version = 7"];
    const ways = [
      (sql: string) => client.execute(sql),
      (sql: string) => client.batch([sql], "write"),
      (sql: string) => client.migrate([sql]),
      (sql: string) => client.executeMultiple(`begin; ${sql}; commit`),
      async (sql: string) => (await client.transaction("write")).execute(sql),
    ];

    for (const write of writes.flatMap((sql) => ways.map((way) => () => way(sql)))) {
      await expect(cluster.settle<unknown>(write())).rejects.toMatchObject(forbidden);
    }

    const { rows } = await cluster.settle(client.execute("select * from orders"));
    expect(rows).toEqual([{ item: "tea" }]);
  });

  it("cannot delay writers with a transaction", async () => {
    const cluster = await VirtualCluster.start(schema);
    const client = (await HranaService.start(cluster.follower)).client("read");
    const tx = await client.transaction("write");
    await cluster.settle(tx.execute("select 1"));

    await cluster.settle(cluster.leader.execute("delete from orders", [], { timeoutMs: 500 }));

    const { rows } = await cluster.settle(tx.execute("select * from orders"));
    expect(rows).toEqual([{ item: "tea" }]);
  });
});

describe("the option authorize", () => {
  it("permits reading with a query, and writing with a call as well", async () => {
    const cluster = await VirtualCluster.start(schema);
    const allowed = new Set<string>();
    const service = await HranaService.start(cluster.follower, {
      authorize: { allow: ({ type, path }) => allowed.has(`${type} ${path}`) },
    });
    const run = (sql: string) => cluster.settle(service.client("admin").execute(sql));

    await expect(run("select 1")).rejects.toMatchObject(forbidden);
    allowed.add("query sql");
    await run("select 1");
    await expect(run("delete from orders")).rejects.toMatchObject(forbidden);
    allowed.add("call sql");

    expect(await run("delete from orders")).toMatchObject({ rowsAffected: 1 });
  });
});

describe("a baton", () => {
  const expired = { code: "STREAM_EXPIRED" };
  const owner = { client: "shop", userId: "ada", mayWrite: true };

  it("works once, for its caller, at its node", async () => {
    const cluster = await VirtualCluster.start(schema);
    const service = await HranaService.start(cluster.follower);
    const other = await HranaService.start(cluster.leader);
    const requests = requestsOf("begin", "delete from orders");
    const { baton } = await cluster.settle(service.post("write", { requests }));
    const commit = { baton, requests: requestsOf("commit") };

    expect(await service.post("admin", commit)).toMatchObject({ status: 400, ...expired });
    expect(await other.post("write", commit)).toMatchObject({
      code: "BATON_INVALID",
      message: expect.stringContaining(`is on node "${cluster.follower.node.id}"`),
    });
    const committed = await cluster.settle(service.post("write", commit));

    expect(committed.results).toMatchObject([{ type: "ok" }]);
    expect(await service.post("write", commit)).toMatchObject(expired);
  });

  it("does not work for another user, or after the loss of the right to write", async () => {
    const { router } = (await VirtualCluster.start()).follower;
    const batons = new Batons("a");

    const baton = batons.keep(new Stream(router, owner), owner, 0);

    expect(() => batons.take(baton, { ...owner, userId: "eve" })).toThrow("expired");
    expect(() => batons.take(baton, { ...owner, mayWrite: false })).toThrow("expired");
  });

  it("of a transaction expires after 10 s", async () => {
    const stream = new Stream((await VirtualCluster.start()).follower.router, owner);
    const stmt = { sql: "begin", args: [], named_args: [], want_rows: false };
    await stream.runPipeline([{ type: "execute", stmt }]);
    const batons = new Batons("a");
    const baton = batons.keep(stream, owner, 0);

    batons.closeExpired(9999);
    expect(stream.isClosed).toBe(false);
    batons.closeExpired(10_000);

    expect(stream.isClosed).toBe(true);
    expect(() => batons.take(baton, owner)).toThrow("expired");
  });

  it("beyond 128 of a client displaces its oldest stream without a transaction", async () => {
    const { router } = (await VirtualCluster.start()).follower;
    const batons = new Batons("a");
    const streams = Array.from({ length: 130 }, () => new Stream(router, owner));
    const stmt = { sql: "begin", args: [], named_args: [], want_rows: false };
    await streams[1]?.runPipeline([{ type: "execute", stmt }]);

    for (const [at, stream] of streams.entries()) {
      batons.keep(stream, at === 0 ? { ...owner, client: "other" } : owner, 0);
    }

    expect(streams.flatMap(({ isClosed }, at) => (isClosed ? [at] : []))).toEqual([2]);
  });
});
