// Defines the HTTP API. Any node can serve any request, so you can put any load balancer in front
// of the cluster.

import type { Database } from "@quorate/sqlite";
import type { LibSQLDatabase } from "drizzle-orm/libsql";
import { Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import { HTTPException } from "hono/http-exception";
import { streamSSE } from "hono/streaming";
import { validator } from "hono/validator";
import * as v from "valibot";
import { book, findBooking, quorateErrorOf, watchBookings } from "./index.ts";
import { page } from "./page.ts";

const newBooking = v.strictObject({
  seat: v.pipe(v.string(), v.regex(/^[\dA-Z]{1,8}$/, "must be 1 to 8 digits or uppercase letters")),
  guest: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(100)),
});
const checkedBooking = validator("json", (body, c) => {
  const { success, output, issues } = v.safeParse(newBooking, body);
  return success ? output : c.json({ message: v.summarize(issues) }, 400);
});

export function routes(db: Database, orm: LibSQLDatabase): Hono {
  const app = new Hono();
  app.use(bodyLimit({ maxSize: 4096 }));

  app.get("/", (c) => c.html(page));

  app.get("/readyz", async (c) => {
    await db.ready({ timeoutMs: 1000 });
    return c.json({});
  });

  app.post("/bookings", checkedBooking, async (c) => {
    const { seat, guest } = c.req.valid("json");
    const code = await book(orm, { seat, guest });
    return code === "BOOKED" ? c.json({ seat }, 201) : c.json({ code }, 409);
  });

  app.get("/live/bookings", (c) =>
    streamSSE(c, async (stream) => {
      const left = new AbortController();
      stream.onAbort(() => left.abort());
      try {
        for await (const rows of watchBookings(db, left.signal)) {
          await stream.writeSSE({ data: JSON.stringify(rows) });
        }
      } catch (error) {
        // A node ends its watches with a retryable error if it loses contact with the cluster. We
        // can just close the stream, because the browser will reconnect.
        if (quorateErrorOf(error)?.retryable !== true) throw error;
      }
    }),
  );

  app.get("/bookings/:seat", async (c) => {
    const booking = await findBooking(orm, c.req.param("seat"));
    return booking === undefined ? c.notFound() : c.json(booking);
  });

  app.notFound((c) => c.json({ message: "not found" }, 404));
  app.onError((error, c) => {
    if (error instanceof HTTPException) return c.json({ message: error.message }, error.status);
    const failure = quorateErrorOf(error);
    if (failure === undefined || failure.code.startsWith("SQLITE_")) {
      console.error(error);
      return c.json({ message: "internal error; see the server log" }, 500);
    }
    // Pass the outcome on to the client. If it's "unknown", the booking may have succeeded despite
    // the error.
    const { code, message, outcome } = failure;
    return c.json({ code, message, outcome }, 503);
  });
  return app;
}
