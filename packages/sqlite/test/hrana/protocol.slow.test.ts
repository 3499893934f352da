// The requests of Hrana that the client of libsql does not send, and the mistakes of other clients.

import { describe, expect, it, vi } from "vitest";
import { ResponseSizeBudget } from "../../src/hrana/size-budget.ts";
import { noResult } from "../../src/sql/statement.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = [
  `create table users (id integer primary key, name text unique);
   create table posts (user integer references users on delete cascade);
   insert into users values (1, 'ada'); insert into posts values (1)`,
];
const execute = (sql: string, more = {}) => ({ type: "execute", stmt: { sql, ...more } });
const ok = (response: object) => ({ type: "ok", response });
const failure = (code: string) => ({ type: "error", error: { code } });
const batch = (...steps: (readonly [string, object?])[]) => ({
  type: "batch",
  batch: { steps: steps.map(([sql, condition]) => ({ stmt: { sql }, condition })) },
});

async function start() {
  const cluster = await VirtualCluster.start(schema);
  const service = await HranaService.start(cluster.follower);
  const post = (body: unknown, path?: string) =>
    cluster.settle(service.post("write", body, { path }));
  return { cluster, service, post };
}

describe("a pipeline", () => {
  it("continues after an error, and ends with close", async () => {
    const { post } = await start();
    const requests = [
      execute("selec"),
      execute("select 1"),
      { type: "close" },
      execute("select 1"),
    ];

    expect(await post({ requests })).toMatchObject({
      baton: null,
      results: [
        { type: "error", error: { code: "SQLITE_ERROR", outcome: "none" } },
        ok({ result: { rows: [[{ type: "integer", value: "1" }]] } }),
        ok({ type: "close" }),
        failure("QUORATE_REQUEST_INVALID"),
      ],
    });
  });

  it("describes statements without running them", async () => {
    const { post } = await start();
    const statements = ["select name from users where id in (:a, ?, ?4)", "delete from users"];
    const requests = statements.map((sql) => ({ type: "describe", sql }));

    const { results } = await post({ requests: [...requests, execute("select 1 from users")] });

    const params = [":a", null, null, "?4"].map((name) => ({ name }));
    const cols = [{ name: "name", decltype: "TEXT" }];
    expect(results).toMatchObject([
      ok({ result: { params, cols, is_explain: false, is_readonly: true } }),
      ok({ result: { params: [], cols: [], is_readonly: false } }),
      ok({ result: { rows: [[{ value: "1" }]] } }),
    ]);
  });

  it("stores SQL until close_sql, up to a limit", async () => {
    const { post } = await start();
    const store = (id: number) => ({ type: "store_sql", sql_id: id, sql: "select 1" });
    const use = { type: "execute", stmt: { sql_id: 0 } };
    const full = await post({ requests: Array.from({ length: 256 }, (_, id) => store(id)) });

    const requests = [store(0), store(256), use, { type: "close_sql", sql_id: 0 }, use];
    const { results } = await post({ baton: full.baton, requests });

    const invalid = failure("QUORATE_REQUEST_INVALID");
    expect(results).toMatchObject([invalid, failure("QUORATE_TOO_LARGE"), ok({}), ok({}), invalid]);
  });

  it("evaluates the conditions of version 3", async () => {
    const { post } = await start();
    const isAutocommit = { type: "is_autocommit" };
    const hasFailed = { type: "error", step: 1 };
    const steps = batch(
      ["begin", isAutocommit],
      ["selec"],
      ["select 1", { type: "and", conds: [hasFailed, isAutocommit] }],
      ["select 2", { type: "or", conds: [hasFailed, isAutocommit] }],
      ["select 3", { type: "ok", step: 9 }],
    );

    const { results } = await post(
      { requests: [steps, { type: "get_autocommit" }] },
      "/v3/pipeline",
    );

    const step_results = [{ rows: [] }, null, null, { rows: [[{ value: "2" }]] }, null];
    expect(results).toMatchObject([ok({ result: { step_results } }), ok({ is_autocommit: false })]);
  });

  it("responds to a malformed body with an error of the protocol, and runs none of it", async () => {
    const { post } = await start();
    const withValue = (value: object) => execute("select ?", { args: [value] });
    const deep = `${'{"type":"not","cond":'.repeat(20_000)}1${"}".repeat(20_000)}`;
    const wrongRequests = [
      null,
      { type: "open_cursor" },
      { type: "execute" },
      withValue({ type: "integer", value: 1 }),
      withValue({ type: "integer", value: "one" }),
      withValue({ type: "integer", value: "9223372036854775808" }),
      withValue({ type: "blob", base64: "%" }),
    ].map((request) => ({ requests: [execute("delete from users"), request] }));

    for (const body of [
      "",
      "{",
      "null",
      "[]",
      deep,
      JSON.stringify({ requests: [withValue({ type: "float", value: 0.5 })] }).replace(
        "0.5",
        "12.000000000000000345",
      ),
      { baton: 1, requests: [] },
      ...wrongRequests,
    ]) {
      const code = "QUORATE_REQUEST_INVALID";
      expect(await post(body)).toMatchObject({ status: 400, code, outcome: "none" });
    }

    expect(await post(" ".repeat(2 ** 20 + 1))).toMatchObject({ status: 413 });
    const { results } = await post({ requests: [execute("select count(*) from users")] });
    expect(results).toMatchObject([ok({ result: { rows: [[{ value: "1" }]] } })]);
  });
});

describe("a client that disconnects during a request", () => {
  const statements = ["begin", "delete from posts", "delete from users", "commit"];

  it.each([
    { form: "an open transaction", requests: statements.slice(0, 2).map((sql) => execute(sql)) },
    { form: "one statement", requests: [execute("delete from posts")] },
    { form: "a pipeline", requests: statements.map((sql) => execute(sql)) },
    { form: "a batch", requests: [batch(...statements.map((sql) => [sql] as const))] },
    { form: "a script", requests: [{ type: "sequence", sql: statements.join(";") }] },
  ])("with $form leaves neither a write nor the write lock behind", async ({ requests }) => {
    const { cluster, service, post } = await start();
    const { baton } = await post({ requests: [execute("begin immediate"), execute("select 1")] });
    const connection = new AbortController();
    const waiting = service.post("write", { requests }, { signal: connection.signal });
    await cluster.clock.run(100);

    connection.abort();
    await post({ baton, requests: [{ type: "close" }] });
    await cluster.settle(waiting);

    const { leader } = cluster;
    await cluster.settle(leader.execute("insert into posts values (1)", [], { timeoutMs: 500 }));
    expect(await cluster.settle(leader.sql`select * from posts`)).toHaveLength(2);
  });
});

describe("rows that exceed the limit of a response", () => {
  const large = "select zeroblob(51000000)";
  const tooLarge = (outcome: string) => ({ error: { code: "QUORATE_TOO_LARGE", outcome } });

  it("fail only their request, whose outcome is unknown if it may have written", async () => {
    const { post } = await start();
    const requests = [execute(large), batch(["delete from posts"], [large]), execute("select 1")];

    const { results } = await post({ requests });

    expect(results).toMatchObject([tooLarge("none"), tooLarge("unknown"), ok({})]);
  });

  it("are counted over all requests of the pipeline", () => {
    const room = new ResponseSizeBudget();
    const result = { ...noResult, rows: [[new Uint8Array(30_000_000)]] };

    room.take([result], "none");

    expect(() => room.take([result], "none")).toThrow("the limit");
  });
});

describe("a batch", () => {
  it("of the libsql client is one request to the leader, or none if it only reads", async () => {
    const { cluster, service } = await start();
    const send = vi.spyOn(cluster.follower.router.link, "send");
    const client = service.client("write");

    await cluster.settle(client.batch(["select 1", "select 2"], "read"));
    await cluster.settle(client.batch(["delete from posts", "delete from users"], "write"));

    expect(send).toHaveBeenCalledTimes(1);
  });

  it("in an unknown form runs nothing after it has failed to switch foreign keys off", async () => {
    const { cluster, post } = await start();

    await post({ requests: [batch(["pragma foreign_keys=off"], ["drop table users"])] });

    expect(await cluster.settle(cluster.leader.sql`select * from posts`)).toEqual([{ user: 1 }]);
  });

  it("without a response of the leader names the outcome unknown in its message", async () => {
    const { cluster, service } = await start();
    cluster.isLost = ({ to }) => to === cluster.follower.node.id;

    const writing = cluster.settle(service.client("write").batch(["delete from posts"]));

    await expect(writing).rejects.toThrow("outcome unknown");
  });
});
