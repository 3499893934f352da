// A three-process cluster for testing a third-party tool: a leader, a follower, and a second
// follower that runs the tool's test program.

import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { createClient } from "@libsql/client";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { type Started, start } from "@quorate/testkit/processes";
import { onTestFinished } from "vitest";
import { PRELOAD } from "./install.ts";

/** A child process that serves HTTP. */
export type Server = { readonly url: string; readonly process: Started };

export type ToolCluster = {
  readonly leader: Server;
  /** The node that takes over if the leader fails. */
  readonly follower: Server;
  readonly tool: Server;
};

type NodeStatus = {
  readonly id: string;
  readonly role: string;
  readonly members: readonly { readonly voter: boolean }[];
};

/**
 * The timeout for every wait. It's generous because an overloaded host can be many times slower.
 */
export const PATIENCE_MS = 240_000;

const plainNode = join(import.meta.dirname, "plain-node.ts");

/**
 * Starts Node.js in a new subdirectory of `project`, with `PORT` set to a free port. The process is
 * killed when the test ends.
 */
export async function startServer(
  project: string,
  args: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<Server> {
  const [port] = await findFreePorts(1);
  const cwd = mkdtempSync(join(project, "run-"));
  const env = { ...variables, PORT: String(port) };
  const place = { cwd, env, deadlineMs: 3_600_000 };
  const started = start([process.execPath, ...args], place);
  onTestFinished(() => started[Symbol.asyncDispose]());
  await started.printed("listening");
  return { url: `http://127.0.0.1:${port}`, process: started };
}

/** Starts the cluster. `program` names a file in sqlite-tools/programs, without its extension. */
export async function startToolCluster(project: string, program: string): Promise<ToolCluster> {
  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const startNode = (position: number, args: readonly string[], variables = {}) =>
    startServer(project, args, {
      ...variables,
      QUORATE_PEERS: peers.join(),
      QUORATE_LISTEN: peers[position],
      QUORATE_DATA: "data",
    });
  // The `libsql(db)` program calls `openDatabase` itself, so it doesn't need the preloaded driver.
  const preload =
    program === "drizzle-libsql"
      ? {}
      : { NODE_OPTIONS: PRELOAD, QUORATE_DATABASE: "app.db", QUORATE_STANDBY: "false" };
  const [leader, follower, tool] = await Promise.all([
    startNode(0, [plainNode]),
    startNode(1, [plainNode]),
    startNode(2, [join(project, "serve.mjs"), program], preload),
  ]);
  // Leave the tool's node with the lowest priority, so that it hands over leadership if elected.
  await prioritize(leader, 2);
  await prioritize(follower, 1);
  await untilLeading(leader);
  return { leader, follower, tool };
}

/** Calls one of the tool program's functions. Errors keep their original name, code and stack. */
export async function call(tool: Server, name: string, argument: object = {}): Promise<unknown> {
  const request = { method: "POST", body: JSON.stringify(argument) };
  const response = await fetch(`${tool.url}/${name}`, request);
  const { value, error } = Object(await response.json());
  if (error !== undefined) throw Object.assign(new Error(error.stack), error);
  return value;
}

/** Runs a query on one of the plain nodes and returns the first column of the result. */
export async function columnAt({ url }: Server, sql: string): Promise<unknown[]> {
  const client = createClient({ url });
  const { rows } = await client.execute(sql).finally(() => client.close());
  return rows.map((row) => row[0]);
}

export async function statusOf(url: string): Promise<NodeStatus> {
  const response = await fetch(`${url}/v1/status`);
  return Object(await response.json());
}

/**
 * Kills the leader with SIGKILL and waits for the follower to take over. The wait is needed because
 * the tool's node may be elected first, and its leadership transfer would abort any open
 * transaction.
 */
export async function killLeader({ leader, follower }: ToolCluster): Promise<void> {
  await untilLeading(leader);
  await leader.process[Symbol.asyncDispose]();
  await untilLeading(follower);
}

export async function untilLeading({ url }: Pick<Server, "url">): Promise<void> {
  await until({ what: `${url} to become leader`, withinMs: PATIENCE_MS }, async () => {
    const { role } = await statusOf(url);
    return role === "leader" || undefined;
  });
}

export async function prioritize({ url }: Pick<Server, "url">, priority: number): Promise<void> {
  const { id } = await statusOf(url);
  const headers = { "content-type": "application/json" };
  const request = { method: "PATCH", headers, body: JSON.stringify({ priority }) };
  // Retry, because the request fails during a leadership change or another membership change.
  await until({ what: `the priority of ${url} to be set`, withinMs: PATIENCE_MS }, async () => {
    const response = await fetch(`${url}/v1/cluster/members/${encodeURIComponent(id)}`, request);
    await response.text();
    return response.ok || undefined;
  });
}
