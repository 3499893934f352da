// The benchmarks control their own programs over HTTP: the path names an action, and the body is
// its argument.
import { once } from "node:events";
import { createServer, type IncomingMessage, request as httpRequest } from "node:http";
import { json, text } from "node:stream/consumers";
import type { Member } from "./systems/system.ts";

type AnyActions = Readonly<Record<string, (input: never) => unknown>>;

/** Runs an action in a member's process. Rejects with its error. */
export type Ask<Actions extends AnyActions> = <Name extends keyof Actions & string>(
  member: Member,
  action: Name,
  ...input: Parameters<Actions[Name]>
) => Promise<Awaited<ReturnType<Actions[Name]>>>;

/** Assign this function to an `Ask` to get the types of a program's actions. */
export async function askForAction({ id, http }: Member, action: string, ...[input]: unknown[]) {
  const body = JSON.stringify(input ?? null);
  // `fetch` would give up after five minutes, and a large import may take longer.
  const sent = httpRequest(`http://127.0.0.1:${http}/${action}`, { method: "POST", agent: false });
  const [response] = (await once(sent.end(body), "response")) as [IncomingMessage];
  const received = await text(response);
  if (response.statusCode !== 200) throw new Error(`${action} failed at ${id}: ${received}`);
  return JSON.parse(received);
}

export function serveActions(actions: AnyActions, port: number): void {
  createServer((request, response) => {
    // Only an `Ask` sends requests, and its types match those of the actions.
    const action = actions[request.url?.slice(1) ?? ""] as (input: unknown) => unknown;
    // Without keep-alive: after a stall, the server would close a connection that is in use again.
    response.setHeader("connection", "close");
    json(request)
      .then(action)
      .then((result) => response.end(JSON.stringify(result ?? null)))
      .catch((error: unknown) => response.writeHead(500).end(String(error)));
  }).listen(port, "127.0.0.1");
}
