// The benchmarks control their own programs over HTTP: the path names an action, and the body is
// its argument.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import type { Member } from "./systems/system.ts";

type AnyActions = Readonly<Record<string, (input: never) => unknown>>;

/** Runs an action in a member's process. Rejects with its error, or after five minutes. */
export type Ask<Actions extends AnyActions> = <Name extends keyof Actions & string>(
  member: Member,
  action: Name,
  ...input: Parameters<Actions[Name]>
) => Promise<Awaited<ReturnType<Actions[Name]>>>;

/** Assign this function to an `Ask` to get the types of a program's actions. */
export async function askForAction({ id, http }: Member, action: string, ...[input]: unknown[]) {
  const body = JSON.stringify(input ?? null);
  const response = await fetch(`http://127.0.0.1:${http}/${action}`, { method: "POST", body });
  const text = await response.text();
  if (!response.ok) throw new Error(`${action} failed at ${id}: ${text}`);
  return JSON.parse(text);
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
