// The requests of the page. They go only to the server that sent it, which comes from the same build.

import { History } from "../history.ts";
import { pictureOf } from "../node-picture.ts";
import type { NodeStatus, Picture } from "../picture.ts";

const TIMEOUT_MS = 4000;
const history = new History();

export const token = {
  get: (): string | null => sessionStorage.getItem("quorate-token"),
  set: (value: string): void => sessionStorage.setItem("quorate-token", value),
};

/** An error response. The message is its detail. */
export class Refusal extends Error {
  status = 0;
}

async function request(path: string, method = "GET"): Promise<Response> {
  const headers = token.get() === null ? {} : { authorization: `Bearer ${token.get()}` };
  const response = await fetch(path, { method, headers, signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (response.ok) return response;
  const { status } = response;
  const { detail = `The server responded with status ${status}.` } = await response
    .json()
    .catch(() => ({}));
  throw Object.assign(new Refusal(detail), { status });
}

export async function readNode(): Promise<Picture> {
  const status: NodeStatus = await (await request("v1/status")).json();
  history.enterCluster(status.clusterId);
  const isNew =
    status.lastElection !== undefined &&
    status.lastElection.term > (history.elections.at(-1)?.term ?? 0);
  // The status has the latest election, so the page is still useful if the earlier ones cannot be read.
  if (isNew) await readElections().catch(() => {});
  return pictureOf(status, history);
}

async function readElections(): Promise<void> {
  const events = await (await request("v1/events?follow=false")).text();
  for (const line of events.split("\n").filter((each) => each.startsWith("data:"))) {
    const event = JSON.parse(line.slice("data:".length));
    if (event.type === "electionCompleted") history.addElection(event);
  }
}

export async function readDemo(): Promise<Picture> {
  return (await request("api/picture")).json();
}

export async function act(id: string): Promise<void> {
  await request(`api/actions/${encodeURIComponent(id)}`, "POST");
}
