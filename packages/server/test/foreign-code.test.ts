// Vue wraps the objects in its state in proxies, through which private fields cannot be read.

import { connect } from "@quorate/client";
import { Hono } from "hono";
import { expect, test } from "vitest";
import { respond, type ServiceEnv } from "../src/http/index.ts";
import { call } from "./support/callers.ts";
import { serve } from "../src/index.ts";
import { hit, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

/** Wraps an object and its members, by the rules of Vue's `reactive`. */
function reactive<T>(value: T): T {
  const isOrdinary = Object.prototype.toString.call(value) === "[object Object]";
  if (!isOrdinary || !Object.isExtensible(value)) return value;
  const get = (target: object, key: PropertyKey, receiver: unknown): unknown =>
    reactive(Reflect.get(target, key, receiver));
  return new Proxy(Object(value), { get });
}

test("a service, its client, a watch and a feed work in the state of Vue", async () => {
  await using service = reactive(
    await serve(await singleMember(), { access: "open", http: 0, client: 0 }),
  );
  service.setAccess("open");
  expect(await service.handle(new Request("http://localhost/livez"))).toMatchObject({ ok: true });
  await using client = reactive(connect<Shop>(reactive({ endpoints: [service.clientUrl ?? ""] })));
  await client.call.counters.add(reactive(hit));
  await client.batch((planned) => reactive([planned.counters.add(hit)]));
  const watch = reactive(client.watch.counters.get("hits"));
  const feed = reactive(client.changes.counters.counters());
  expect(await watch.next()).toMatchObject({ value: 2 });
  expect(await feed.next()).toMatchObject({ value: { writes: [{ key: "hits", value: 2 }] } });
  await Promise.all([watch.return?.(), feed.return?.()]);
});

test("the caller of a route works in the state of Vue", async () => {
  await using service = await serve(await singleMember(), {
    access: "open",
    authorize: { allow: () => true },
    routes: new Hono<ServiceEnv>().post("/hit", async (c) => {
      const caller = reactive(c.var.caller);
      const hits = await call.counters.add(hit, c);
      return respond(c, { hits, name: caller.name });
    }),
  });
  const response = await service.handle(new Request("http://localhost/hit", { method: "POST" }));
  expect(await response.json()).toMatchObject({ hits: 1, name: "anonymous" });
});
