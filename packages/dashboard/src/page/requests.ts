// The requests of the page. They go only to the server that sent the page. Both come from the same
// build, so the responses are not validated.

import { History } from "../history.ts";
import { addPast, pictureOf } from "../node-picture.ts";
import type { LeaderView, NodeStatus, Picture, Sample } from "../picture.ts";

const TIMEOUT_MS = 4000;
/** A follower forwards each request for the leader's view, so the page asks less often for it. */
const VIEW_INTERVAL_MS = 400;
const history = new History();
/** The latest view of the leader, and the latest request for it. */
const leader: { view: LeaderView | undefined; requestedAtMs: number; isPending: boolean } = {
  view: undefined,
  requestedAtMs: -Infinity,
  isPending: false,
};

export const token = {
  get: (): string | null => sessionStorage.getItem("quorate-token"),
  set: (value: string): void => sessionStorage.setItem("quorate-token", value),
};

/** An error response from the server. The message is the field `detail` of its body. */
export class ResponseError extends Error {
  status = 0;
  hint: string | undefined;
}

type RequestOptions = { readonly json?: object; readonly timeoutMs?: number };

/** Sends a request with the token. Rejects with a `ResponseError` unless it succeeds. */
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
  const error = new ResponseError(body.detail ?? `The server responded with status ${status}.`);
  error.status = status;
  error.hint = body.hint;
  throw error;
}

/** Reads the status of the node that served the page, and the past that the page has missed. */
export async function readNode(): Promise<Picture> {
  const response = await request("v1/status");
  const status: NodeStatus = await response.json();
  history.enterCluster(status.clusterId);
  const isNew =
    status.lastElection !== undefined &&
    status.lastElection.term > (history.elections.at(-1)?.term ?? 0);
  // A failure is ignored: the status contains the latest election, and only earlier elections would
  // be missing.
  if (isNew) await readElections().catch(() => {});
  // Without the past, the chart is only shorter.
  if (history.hasGapBefore(status.timeMs)) await readPast(status).catch(() => {});
  await updateLeaderView(status);
  return pictureOf(status, history, leader.view);
}

/** Returns the display name of a node. The default owner of a lock or a job is the id of a node. */
export function nameOf(id: string): string {
  return history.names.get(id) ?? id;
}

async function readPast(status: NodeStatus): Promise<void> {
  // The view is as old as the gap.
  leader.view = undefined;
  const response = await request("v1/status/minute");
  const { samples }: { samples: readonly Sample[] } = await response.json();
  addPast(status, samples, history);
}

/**
 * Waits for the view only briefly. A frozen leader would otherwise freeze the page, and without any
 * wait, the first picture of each term would show healthy nodes as unknown.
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
