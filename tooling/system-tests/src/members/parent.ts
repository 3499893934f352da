// The child's side of member-process.ts, which handles the test's requests and reports events to
// it.

import { flushCompileCache } from "node:module";
import { codeOf, isQuorateError, messageOf, type Outcome, reasonOf } from "@quorate/contracts";

export type AnyMethods = Readonly<Record<string, (...args: never[]) => unknown>>;
type Request = { readonly number: number; readonly method: string; readonly args: never[] };
export type Failure = {
  readonly code: string;
  readonly reason?: string | undefined;
  readonly message: string;
  readonly outcome: Outcome;
};
export type Reply<Value> = { readonly value: Value } | { readonly failure: Failure };
export type Message =
  | { readonly type: "reply"; readonly number: number; readonly reply: Reply<unknown> }
  | { readonly type: "event"; readonly name: string; readonly text: string };

/** Exposes `methods` to the test over IPC, and exits if the test process goes away. */
export function serveParent(methods: AnyMethods): void {
  process.on("message", (request: Request) => void handle(methods, request));
  process.on("disconnect", () => process.exit(1));
  // Node.js normally writes its compile cache on exit, which never happens when a test kills it.
  flushCompileCache();
}

export function reportEvent(name: string, text = ""): void {
  send({ type: "event", name, text });
}

async function handle(methods: AnyMethods, { number, method, args }: Request): Promise<void> {
  try {
    send({ type: "reply", number, reply: { value: await methods[method]?.(...args) } });
  } catch (error) {
    const outcome = isQuorateError(error) ? error.outcome : "unknown";
    const code = codeOf(error) ?? "uncoded";
    const failure = { code, reason: reasonOf(error), message: messageOf(error), outcome };
    send({ type: "reply", number, reply: { failure } });
  }
}

function send(message: Message): void {
  process.send?.(message);
}
