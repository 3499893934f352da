// Creates the leader-side spans for traces that started on a follower or client. Each span covers a
// request from arrival to response. The spans are never made active, because a single turn executes
// commands for many different callers.

import { callSpan, isTracing, Span, type TracedNode } from "@quorate/state/internal";
import {
  type CallRequest,
  type CallResult,
  callsOf,
  type Completion,
  decodeCompletions,
  type Request,
  TABLES,
} from "@quorate/state/protocol";

/** Ends the spans for a request, which has one span per traced call. */
export type LeaderSpans = {
  readonly onResult: (result: CallResult) => void;
  readonly onFailure: (error: unknown) => void;
};

/**
 * Starts the spans for a request. Returns undefined unless both the caller and this node have
 * tracing enabled.
 */
export function leaderSpans(request: Request, node: TracedNode): LeaderSpans | undefined {
  if (request.type !== "call" || request.traceparents === undefined) return undefined;
  if (!isTracing()) return undefined;
  const spans =
    request.engine === TABLES ? spansOfTables(request, node) : spansOfSql(request, node);
  return {
    onResult(result) {
      const hasSeveral = request.isBundle === true && result.type === "ok";
      const completions = hasSeveral ? completionsIn(result.value) : undefined;
      for (const [position, span] of spans.entries()) {
        const completion = completions === undefined ? result : completions[position];
        if (completion?.type === "rejected") span?.fail(completion);
        span?.set({ "quorate.term": result.term, "quorate.replayed": result.replayed });
        // Statements inside an open transaction haven't been logged yet, so they don't have an
        // index.
        if (result.index > 0) span?.set({ "quorate.index": result.index });
        span?.end();
      }
    },
    onFailure(error) {
      for (const span of spans) {
        span?.fail(error);
        span?.end();
      }
    },
  };
}

function spansOfTables(request: CallRequest, node: TracedNode): (Span | undefined)[] {
  try {
    return callsOf(request).map((call, position) => {
      const parent = request.traceparents?.[position];
      return parent === undefined ? undefined : callSpan(call, node, parent);
    });
  } catch {
    // Skip tracing for a malformed request. The leader will reject it when it tries to execute it.
    return [];
  }
}

/**
 * The span doesn't include the SQL, since only the engine can decode it and the caller's span
 * already describes it.
 */
function spansOfSql({ traceparents }: CallRequest, node: TracedNode): Span[] {
  const parent = traceparents?.[0];
  if (parent === undefined) return [];
  const attributes = { "db.system.name": "sqlite" };
  return [new Span("sqlite", { kind: "server", attributes, node, parent })];
}

function completionsIn(result: unknown): readonly Completion[] {
  try {
    return decodeCompletions(result, 0);
  } catch {
    // This happens if a buggy client reuses a single call's sequence number for a bundle.
    return [];
  }
}
