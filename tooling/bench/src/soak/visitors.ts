// Generates external load for the `soak` benchmark by simulating clients and a monitoring system,
// which open new connections on every visit.
import assert from "node:assert";
import { randomUUID } from "node:crypto";
import { connect } from "@quorate/client";
import { type Activities, watchOnce } from "./activities.ts";
import type { SoakState } from "./member.ts";

/** Repeatedly connects to a node over both TCP and HTTP until `activities` is disposed. */
export function visit(activities: Activities, urls: Record<"http" | "tcp", string>): void {
  activities.repeat("TCP client", 10_000, async () => {
    await using client = connect<SoakState>({ endpoints: [urls.tcp] });
    await watchOnce(client.watch.notes.get(randomUUID()));
    await client.call.notes.put({ key: "visitor", text: randomUUID() });
  });
  activities.repeat("HTTP client", 15_000, async () => {
    await using client = connect<SoakState>({ endpoints: [urls.http] });
    await watchOnce(client.watch.notes.get(randomUUID()));
  });
  activities.repeat("monitor", 30_000, async () => {
    for (const path of ["/metrics", "/readyz"]) {
      const response = await fetch(urls.http + path, { headers: { connection: "close" } });
      assert(response.ok, await response.text());
    }
  });
}
