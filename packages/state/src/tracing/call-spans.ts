// Creates spans for commands, queries and batches, following OpenTelemetry's semantic conventions
// for databases.

import { type Call, type CallBatch, callsIn } from "../protocol/call.ts";
import { isTracing, Span, type TracedNode } from "./span.ts";

/**
 * Sends a call. `traceparent` identifies the span that the receiving node should use as its parent.
 */
type Send<Calls, Options, Result> = (
  call: Calls,
  options: Options,
  traceparent: string | undefined,
) => Promise<Result>;

/** Wraps `send` so that each call runs in its own span. `node` is undefined on a client. */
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

/** Starts a client span for a call, or a server span if the caller's `traceparent` is provided. */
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

/**
 * Returns OpenTelemetry's conventional name for a batch of operations. A single operation isn't
 * treated as a batch and keeps its own name.
 */
export function batchName(names: readonly string[]): string {
  const [first] = names;
  if (first === undefined || names.some((name) => name !== first)) return "BATCH";
  return names.length === 1 ? first : `BATCH ${first}`;
}
