// The dashboard's HTTP requests. Responses aren't validated, because requests only go to the server
// that served the dashboard, and both come from the same build.

import { History } from "../history.ts";
import { addPast, pictureOf } from "../node-picture.ts";
import type { LeaderView, NodeStatus, Picture, Sample } from "../picture.ts";

const TIMEOUT_MS = 4000;
/**
 * Poll the leader's view less often than the status, because a follower has to forward each
 * request.
 */
const VIEW_INTERVAL_MS = 400;
const history = new History();
/** The leader's most recent view of the cluster, and the state of our latest request for it. */
const leader: { view: LeaderView | undefined; requestedAtMs: number; isPending: boolean } = {
  view: undefined,
  requestedAtMs: -Infinity,
  isPending: false,
};

export const token = {
  get: (): string | null => sessionStorage.getItem("quorate-token"),
  set: (value: string): void => sessionStorage.setItem("quorate-token", value),
  remove: (): void => sessionStorage.removeItem("quorate-token"),
};

/** An error response from the server. The message is taken from the body's `detail` field. */
export class ResponseError extends Error {
  status = 0;
  hint: string | undefined;
}

type RequestOptions = { readonly json?: object; readonly timeoutMs?: number };

/**
 * Sends a request using the stored token. Rejects with a `ResponseError` if the status isn't 2xx.
 */
export async function request(
  path: string,
  method: string = "GET",
  { json, timeoutMs = TIMEOUT_MS }: RequestOptions = {},
): Promise<Response> {
  const headers = new Headers();
  if (token.get() !== null) headers.set("authorization", `Bearer ${token.get()}`);
  if (json !== undefined) headers.set("content-type", "application/json");
  const response = await fetch(path, {
    method,
    headers,
    body: json === undefined ? null : JSON.stringify(json),
    signal: AbortSignal.timeout(timeoutMs),
  });
  if (response.ok) return response;
  const { status } = response;
  const body = await response.json().catch(() => ({}));
  const error = new ResponseError(body.detail ?? `The server returned HTTP ${status}.`);
  error.status = status;
  error.hint = body.hint;
  throw error;
}

/** Fetches the status of the node that served the dashboard, and backfills any missing history. */
export async function readNode(): Promise<Picture> {
  const response = await request("v1/status");
  const status: NodeStatus = await response.json();
  history.enterCluster(status.clusterId);
  const isNew =
    status.lastElection !== undefined &&
    status.lastElection.term > (history.elections.at(-1)?.term ?? 0);
  // Ignore errors here. The status already includes the latest election, so at worst we miss
  // earlier ones.
  if (isNew) await readElections().catch(() => {});
  // Ignore errors here too, since the chart will just show less history.
  if (history.hasGapBefore(status.timeMs)) await readPast(status).catch(() => {});
  await updateLeaderView(status);
  return pictureOf(status, history, leader.view);
}

/** Returns a node's display name. Also used for lock and job owners, which default to a node ID. */
export function nameOf(id: string): string {
  return history.names.get(id) ?? id;
}

async function readPast(status: NodeStatus): Promise<void> {
  // The cached leader view dates from before the gap, so it's stale.
  leader.view = undefined;
  const response = await request("v1/status/minute");
  const { id, samples }: { id: string; samples: readonly Sample[] } = await response.json();
  // Behind a load balancer, the samples may come from a different node than the status did.
  addPast({ ...status, id }, samples, history);
}

/**
 * Refreshes the leader's view, but only waits briefly so that a hung leader can't freeze the
 * dashboard. If we didn't wait at all, the first update in each term would show healthy nodes as
 * unknown.
 */
async function updateLeaderView({ role, leaderId }: NodeStatus): Promise<void> {
  const isDue = !leader.isPending && performance.now() - leader.requestedAtMs >= VIEW_INTERVAL_MS;
  if (role === "leader" || leaderId === undefined || !isDue) return;
  const timeout = new Promise((resolve) => void setTimeout(resolve, VIEW_INTERVAL_MS));
  await Promise.race([readLeaderView(), timeout]);
}

async function readLeaderView(): Promise<void> {
  leader.isPending = true;
  leader.requestedAtMs = performance.now();
  try {
    const response = await request("v1/status/leader");
    const body: { leader: LeaderView | null } = await response.json();
    leader.view = body.leader ?? undefined;
  } catch {
    leader.view = undefined;
  }
  leader.isPending = false;
}

async function readElections(): Promise<void> {
  const response = await request("v1/events?follow=false");
  const events = await response.text();
  for (const line of events.split("\n").filter((each) => each.startsWith("data:"))) {
    const event = JSON.parse(line.slice("data:".length));
    if (event.type === "electionCompleted") history.addElection(event);
  }
}

export async function readDemo(): Promise<Picture> {
  const response = await request("api/picture");
  return response.json();
}

export async function postAction(id: string): Promise<void> {
  await request(`api/actions/${encodeURIComponent(id)}`, "POST");
}
