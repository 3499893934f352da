// Serves the demo's cluster page on loopback. The HTML contains no data. The picture and the
// actions require the token of this run in a header, which pages from other sites cannot send.

import { randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { demoPageResponse, type Picture } from "@quorate/dashboard/internal";
import { listenHttp } from "@quorate/server";
import { Hono } from "hono";
import { bearerAuth } from "hono/bearer-auth";
import { actionsOf } from "./actions.ts";
import type { Session } from "./session.ts";

/**
 * How long the server stays open after the run, so that open pages can fetch the verdict. Browsers
 * run the timers of hidden tabs only once a second.
 */
const graceMs = 1500;

export type OpenPage = {
  /** The address, with the token. */
  readonly url: string;
  close(): Promise<void>;
};

export async function openPage(session: Session, title: string): Promise<OpenPage> {
  const token = randomBytes(16).toString("base64url");
  let wasRead = false;
  const app = new Hono();
  app.use(async (context, next) => {
    // Any other host name could come from a foreign site that uses DNS rebinding.
    const host = context.req.header("host") ?? "";
    if (/^(?:127\.0\.0\.1|localhost)(?::\d{1,5})?$/i.test(host)) return next();
    return context.json({ detail: "Open this page as 127.0.0.1 or localhost." }, 403);
  });
  app.get("/", () => demoPageResponse());
  app.use("/api/*", bearerAuth({ token }));
  app.get("/api/picture", (context) => {
    wasRead = true;
    return context.json(pictureOf(session, title), 200, { "cache-control": "no-store" });
  });
  app.post("/api/actions/:id", async (context) => {
    const action = actionsOf(session).find(({ id }) => id === context.req.param("id"));
    if (action === undefined) {
      return context.json({ detail: "This action is not possible now." }, 409);
    }
    await action.run();
    return context.body(null, 204);
  });
  // A malformed token gets the same 401 as a wrong token, so that the page asks for it again.
  app.onError((error, context) =>
    "status" in error
      ? context.json({ detail: "Use the address that the demo printed." }, 401)
      : context.json({ detail: String(error) }, 500),
  );
  const listener = await listenHttp({
    listen: { host: "127.0.0.1", port: 0 },
    handler: (request) => app.fetch(request),
    onDefect: (error) => session.log.write(`the page failed: ${String(error)}`),
    limits: { maxConnections: 64, probeConnections: 0 },
  });
  return {
    url: `http://127.0.0.1:${listener.address.port}/?token=${token}`,
    async close() {
      if (wasRead && session.verdict !== undefined) await delay(graceMs);
      await listener.close(0);
    },
  };
}

function pictureOf(session: Session, title: string): Picture {
  const { recorder, ledger, network, verdict, spareNodes } = session;
  const { lost, duplicated: doubled } = verdict ?? ledger;
  const { lastWriteAtMs } = ledger;
  const demo = { lost, doubled, lastWriteAtMs, actions: actionsOf(session), verdict };
  return { ...recorder.picture(network), title, tolerates: spareNodes, demo };
}
