// Serves the demo's dashboard on loopback. The HTML itself doesn't contain any data. The data and
// action routes require this run's token in a header, which pages from other sites can't send.

import { randomBytes } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { demoPageResponse, type Picture } from "@quorate/dashboard/internal";
import { listenHttp } from "@quorate/server";
import { Hono } from "hono";
import { bearerAuth } from "hono/bearer-auth";
import { actionsOf } from "./actions.ts";
import type { Session } from "./session.ts";

/**
 * How long to keep serving after the run ends, so that open dashboards can fetch the verdict. This
 * has to exceed a second because browsers throttle timers in background tabs to once a second.
 */
const graceMs = 1500;

export type OpenPage = {
  /** The dashboard's URL, including the token. */
  readonly url: string;
  close(): Promise<void>;
};

export async function openPage(session: Session, title: string): Promise<OpenPage> {
  const token = randomBytes(16).toString("base64url");
  let wasRead = false;
  const app = new Hono();
  app.use(async (context, next) => {
    // Reject any other hostname to prevent DNS rebinding attacks.
    const host = context.req.header("host") ?? "";
    if (/^(?:127\.0\.0\.1|localhost)(?::\d{1,5})?$/i.test(host)) return next();
    return context.json({ detail: "Use 127.0.0.1 or localhost to open the dashboard." }, 403);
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
      return context.json({ detail: "That action isn't available right now." }, 409);
    }
    await action.run();
    return context.body(null, 204);
  });
  // Return the same 401 for a malformed token as for a wrong one, so that the dashboard prompts for
  // it again.
  app.onError((error, context) =>
    "status" in error
      ? context.json({ detail: "Use the URL that the demo printed." }, 401)
      : context.json({ detail: String(error) }, 500),
  );
  const listener = await listenHttp({
    listen: { host: "127.0.0.1", port: 0 },
    handler: (request) => app.fetch(request),
    onDefect: (error) => session.log.write(`dashboard error: ${String(error)}`),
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
