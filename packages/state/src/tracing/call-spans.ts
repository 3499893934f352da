// The spans of commands, queries and batches, after OpenTelemetry's conventions for databases.

import { type Call, type CallBatch, callsIn } from "../protocol/call.ts";
import { isTracing, Span, type TracedNode } from "./span.ts";

/** Sends a call. `traceparent` names the span that the receiving node continues. */
type Send<Calls, Options, Result> = (
  call: Calls,
  options: Options,
  traceparent: string | undefined,
) => Promise<Result>;

/** Returns a function that calls `send` in a span. A client has no `node`. */
export function traced<Calls extends Call | CallBatch, Options, Result>(
  node: TracedNode | undefined,
  send: Send<Calls, Options, Result>,
): (call: Calls, options: Options) => Promise<Result> {
  return (call, options) => {
    if (!isTracing()) return send(call, options, undefined);
    const span = callSpan(call, node);
    return span.around(() => send(call, options, span.traceparent));
  };
}

/** Starts the span of a caller or, with the caller's `traceparent`, that of the serving node. */
export function callSpan(
  call: Call | CallBatch,
  node: TracedNode | undefined,
  traceparent?: string,
): Span {
  const paths = callsIn(call).map(({ path }) => path);
  const name = batchName(paths);
  const attributes = {
    "db.system.name": "quorate",
    "db.operation.name": name,
    "db.operation.batch.size": paths.length < 2 ? undefined : paths.length,
  };
  const kind = traceparent === undefined ? "client" : "server";
  return new Span(name, { kind, attributes, node, parent: traceparent });
}

/** Returns the conventional name for several operations. A single operation is no batch. */
export function batchName(names: readonly string[]): string {
  const [first] = names;
  if (first === undefined || names.some((name) => name !== first)) return "BATCH";
  return names.length === 1 ? first : `BATCH ${first}`;
}
