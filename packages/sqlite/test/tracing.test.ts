// The spans of calls, statements and jobs, as the real SDK of OpenTelemetry records them.
import * as openTelemetry from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import {
  InMemorySpanExporter,
  type ReadableSpan,
  SimpleSpanProcessor,
  TracerProvider,
} from "@opentelemetry/sdk-trace";
import { expect, onTestFinished, test } from "vitest";
import { traceWith } from "../src/index.ts";
import { libsql } from "../src/libsql/index.ts";
import { startShop } from "./support/shop.ts";

const { context, propagation, SpanKind, trace } = openTelemetry;

/** The SDK starts after the nodes. */
async function startTraced(options?: Parameters<typeof startShop>[0]) {
  traceWith(openTelemetry);
  const shop = await startShop(options);
  const exporter = new InMemorySpanExporter();
  const spanProcessors = [new SimpleSpanProcessor({ exporter })];
  trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors }));
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  onTestFinished(() => {
    traceWith(undefined);
    for (const api of [trace, context, propagation]) api.disable();
  });
  const spans = () => exporter.getFinishedSpans();
  const lineOf = ({ name, kind, attributes }: ReadableSpan) => {
    const isOnLeader =
      kind === SpanKind.SERVER && attributes["quorate.node.id"] === shop.leader.node.id;
    return [name, isOnLeader && "@leader", attributes["error.type"]].filter(Boolean).join(" ");
  };
  const treeUnder = (spanId: string | undefined, indent = ""): string[] =>
    spans()
      .filter(({ parentSpanContext }) => parentSpanContext?.spanId === spanId)
      .flatMap((span) => [
        indent + lineOf(span),
        ...treeUnder(span.spanContext().spanId, `${indent}  `),
      ]);
  /** Resolves with the spans that `run` has caused. */
  const inRequest = (run: () => Promise<unknown>) =>
    trace.getTracer("test").startActiveSpan("request", { root: true }, async (span) => {
      await run().catch(() => {});
      return treeUnder(span.spanContext().spanId);
    });
  const treeOf = (run: () => Promise<unknown>) => shop.cluster.settle(inRequest(run));
  return { ...shop, spans, treeUnder, inRequest, treeOf };
}

const bought = ["shop.buy", "  shop.buy @leader"];

test("a call at a follower gives one trace with a span on the leader", async () => {
  const active: unknown[] = [];
  const { node, treeOf, spans } = await startTraced({
    onBuy: () => void active.push(trace.getActiveSpan()),
  });
  expect(await treeOf(() => node.call.shop.buy("a"))).toEqual(bought);
  expect(new Set(spans().map((span) => span.spanContext().traceId)).size).toBe(1);
  expect(spans().find(({ kind }) => kind === SpanKind.CLIENT)?.attributes).toEqual({
    "db.system.name": "quorate",
    "db.namespace": "shop",
    "db.operation.name": "shop.buy",
    "quorate.node.id": node.id,
  });
  expect(active).toEqual([undefined]);
});

test("each call of a bundle stays in its own trace, through a worker too", async () => {
  const { cluster, node, inRequest } = await startTraced({ hasWorker: true });
  const ids = { traceId: "1".repeat(32), spanId: "2".repeat(16), traceFlags: 0 };
  const unsampled = trace.setSpanContext(context.active(), ids);
  const calls = Promise.all([
    context.with(unsampled, () => node.call.shop.buy("a")),
    inRequest(() => node.call.shop.reject("b")),
    inRequest(() => node.call.shop.buy("c")),
  ]);
  const rejected = ["shop.reject SOLD_OUT", "  shop.reject @leader SOLD_OUT"];
  expect(await cluster.settle(calls)).toEqual(["a", rejected, bought]);
});

test("a retry in another trace gets the first result", async () => {
  const { node, treeOf, spans } = await startTraced();
  const buy = () => node.call.shop.buy("a", { idempotencyKey: "k" });
  expect([await treeOf(buy), await treeOf(buy)]).toEqual([bought, bought]);
  expect(spans().flatMap(({ attributes }) => attributes["quorate.replayed"] ?? [])).toEqual([
    false,
    true,
  ]);
});

test("reads, batches, clients and HTTP requests have spans", async () => {
  const { cluster, node, client, service, treeOf, treeUnder } = await startTraced();
  expect(await treeOf(() => node.read.shop.get("a"))).toEqual(["shop.get"]);
  const batch = () => node.batch(({ shop }) => [shop.buy("a"), shop.buy("b")]);
  expect(await treeOf(batch)).toEqual(["BATCH shop.buy", "  BATCH shop.buy @leader"]);
  expect(await treeOf(() => client.call.shop.buy("a"))).toEqual(bought);
  expect(await treeOf(() => client.read.shop.get("a"))).toEqual(["shop.get", "  shop.get @leader"]);

  const spanId = "2".repeat(16);
  const headers = {
    traceparent: `00-${"1".repeat(32)}-${spanId}-01`,
    "content-type": "application/json",
  };
  const request = new Request("http://localhost/v1/call/shop/buy", {
    method: "POST",
    headers,
    body: '"a"',
  });
  await cluster.settle(Promise.resolve(service.handle(request)));
  expect(treeUnder(spanId)).toEqual(bought);
});

test("the statements of a transaction are its children, and continue on the leader", async () => {
  const { db, treeOf } = await startTraced({ hasWorker: true });
  const insert = "insert into notes values ('a')";
  expect(await treeOf(() => db.execute(insert))).toEqual(["INSERT notes", "  sqlite @leader"]);
  expect(await treeOf(() => db.sql`select "text" from "notes"`)).toEqual(["SELECT notes"]);
  const tree = [
    "TRANSACTION",
    "  INSERT notes",
    "    sqlite @leader",
    "  COMMIT",
    "    sqlite @leader",
  ];
  expect(await treeOf(() => db.transaction((tx) => tx.execute(insert)))).toEqual(tree);
  expect(await treeOf(() => libsql(db).executeMultiple(`begin; ${insert}; commit`))).toEqual(tree);
});

test("a run of a job is a trace of its own, with the calls of its work", async () => {
  const { node, locks, treeOf, treeUnder } = await startTraced();
  const work = () => node.call.shop.buy("a");
  expect(await treeOf(() => locks.runOnce("restock", { dueAt: 1 }, work))).toEqual([]);
  expect(treeUnder(undefined).join("\n")).toContain(
    "job restock\n  shop.buy\n    shop.buy @leader",
  );
});

test("no span contains a value", async () => {
  const { db, node, locks, treeOf, spans } = await startTraced();
  const fail = () => Promise.reject(new Error("secret"));
  const calls: (() => Promise<unknown>)[] = [
    () => node.call.shop.buy("secret", { idempotencyKey: "secret" }),
    () => node.call.shop.reject("secret"),
    () => node.read.shop.faultyQuery("secret"),
    () => db.sql`insert into notes values (${"secret"}), ('secret'), (7), (true) -- secret`,
    () => db.sql`insert into notes values ("from secret")`,
    () => db.sql`select 'O'secret'`,
    () => db.sql`select json_extract('{}', ${"secret"})`,
    () => db.transaction(fail),
    () => locks.runOnce("restock", { dueAt: 1 }, fail),
  ];
  for (const call of calls) await treeOf(call);
  const recorded = JSON.stringify(
    spans().map(({ name, attributes, status, events }) => [name, attributes, status, events]),
  );
  expect(recorded).toContain("insert into notes values (?), (?), (?), (?)");
  expect(recorded).not.toMatch(/secret/i);
});
