// A minimal HTTP protocol that the benchmarks use to control their child processes. The request
// path names an action, and the request body is the action's argument.
import { once } from "node:events";
import { createServer, type IncomingMessage, request as httpRequest } from "node:http";
import { json, text } from "node:stream/consumers";
import type { Member } from "./systems/system.ts";

type AnyActions = Readonly<Record<string, (input: never) => unknown>>;

/** Runs an action in a node's process. Rejects if the action throws. */
export type Ask<Actions extends AnyActions> = <Name extends keyof Actions & string>(
  member: Member,
  action: Name,
  ...input: Parameters<Actions[Name]>
) => Promise<Awaited<ReturnType<Actions[Name]>>>;

/**
 * Sends an action to a node's control port. Assign this function to an `Ask` variable to get type
 * checking for a particular program's actions.
 */
export async function askForAction({ id, http }: Member, action: string, ...[input]: unknown[]) {
  const body = JSON.stringify(input ?? null);
  // Avoid `fetch`, because it times out after five minutes and a large import can take longer.
  const sent = httpRequest(`http://127.0.0.1:${http}/${action}`, { method: "POST", agent: false });
  const [response] = (await once(sent.end(body), "response")) as [IncomingMessage];
  const received = await text(response);
  if (response.statusCode !== 200) {
    throw new Error(`action "${action}" failed on node "${id}": ${received}`);
  }
  return JSON.parse(received);
}

export function serveActions(actions: AnyActions, port: number): void {
  createServer((request, response) => {
    // The cast is safe because every request comes from an `Ask`, which is typed to match the
    // actions.
    const action = actions[request.url?.slice(1) ?? ""] as (input: unknown) => unknown;
    // Disable keep-alive. Otherwise, after a stall, the server could close a seemingly idle
    // connection that the client has already reused.
    response.setHeader("connection", "close");
    json(request)
      .then(action)
      .then((result) => response.end(JSON.stringify(result ?? null)))
      .catch((error: unknown) => response.writeHead(500).end(String(error)));
  }).listen(port, "127.0.0.1");
}
