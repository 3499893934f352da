// The shop's HTTP routes. Any node can handle any request, so any load balancer will work.

import { desc } from "drizzle-orm";
import type { LibSQLDatabase } from "drizzle-orm/libsql";
import { Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import { HTTPException } from "hono/http-exception";
import { validator } from "hono/validator";
import * as v from "valibot";
import { placeOrder, quorateErrorOf } from "./orders.ts";
import { page } from "./page.ts";
import { orders, stock } from "./schema.ts";

const name = v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(100));
const newOrder = v.strictObject({
  customer: name,
  item: name,
  quantity: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
});
const checkedOrder = validator("json", (body, c) => {
  const { success, output, issues } = v.safeParse(newOrder, body);
  return success ? output : c.json({ message: v.summarize(issues) }, 400);
});

export function routes(orm: LibSQLDatabase): Hono {
  const app = new Hono();
  app.use(bodyLimit({ maxSize: 4096 }));

  app.get("/", (c) => c.html(page));

  // Reads are served from this node's own database file, but still see every order that any node
  // has acknowledged.
  app.get("/stock", async (c) => c.json(await orm.select().from(stock)));
  app.get("/orders", async (c) =>
    c.json(await orm.select().from(orders).orderBy(desc(orders.id)).limit(10)),
  );

  app.post("/orders", checkedOrder, async (c) => {
    const order = await placeOrder(orm, c.req.valid("json"));
    return order === undefined ? c.json({ message: "sold out" }, 409) : c.json(order, 201);
  });

  app.onError((error, c) => {
    if (error instanceof HTTPException) return error.getResponse();
    console.error(error);
    const failure = quorateErrorOf(error);
    if (failure === undefined) {
      return c.json({ message: "internal error; see the server log" }, 500);
    }
    // An `outcome` of "unknown" tells the client that the order may have been placed.
    return c.json({ message: failure.message, outcome: failure.outcome }, 503);
  });
  return app;
}
