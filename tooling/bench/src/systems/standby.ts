// Runs standby-server.ts with the preloaded better-sqlite3 driver in standby mode, using the
// default settings. The application listens on each member's `client` port.
import assert from "node:assert";
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { root } from "@quorate/repo/workspace";
import { build } from "./quorate.ts";
import type { Deployment, Member, System } from "./system.ts";

const REQUEST_TIMEOUT_MS = 1000;
/** Generous, because starting from source can take over a minute on a busy host. */
const SETTLE_TIMEOUT_MS = 180_000;

export function standby(): System {
  const secret = randomBytes(32).toString("base64");
  const preload = pathToFileURL(join(root, "packages/better-sqlite3/dist/register.js"));
  return {
    command({ id, peer, http, client }, all) {
      build();
      const variables = [
        `NODE_OPTIONS=--import ${preload.href}`,
        "QUORATE_STANDBY=true",
        `QUORATE_DATABASE=${id}.db`,
        `QUORATE_PEERS=${all.map((each) => `127.0.0.1:${each.peer}`).join()}`,
        `QUORATE_SECRET=${secret}`,
        `QUORATE_LISTEN=${peer}`,
        `QUORATE_ADMIN=${http}`,
        `PORT=${client}`,
      ];
      const program = join(import.meta.dirname, "../standby-server.ts");
      // Don't inherit the user's variables, which could point at a production archive.
      return ["env", "-i", ...variables, process.execPath, program];
    },
    async status(member) {
      const { role, term } = await statusOf(member);
      return { isLeader: role === "leader", term };
    },
    connect() {
      throw new Error("can't connect a client: use `query` to reach the application");
    },
  };
}

/** Asks a member's application to run a query. Rejects unless that member is the active node. */
export async function query({ client }: Member): Promise<void> {
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  const response = await fetch(`http://127.0.0.1:${client}`, { signal });
  await response.text();
}

/** Returns the active node, once it's also the leader and the cluster can survive losing it. */
export function untilSettled(cluster: Deployment): Promise<Member> {
  const findActive = async () => {
    const { leader } = await cluster.roles();
    const { tolerates } = await statusOf(leader);
    assert(tolerates === 1, "the cluster can't tolerate a node failure yet");
    await query(leader);
    return leader;
  };
  return cluster.retry(findActive, { forMs: SETTLE_TIMEOUT_MS });
}

async function statusOf({ http }: Member) {
  const response = await fetch(`http://127.0.0.1:${http}/v1/status`);
  // The cast is safe because these fields are part of the public HTTP API.
  return (await response.json()) as { role: string; term: number; tolerates?: number };
}
