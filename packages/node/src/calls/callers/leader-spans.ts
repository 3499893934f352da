// Continues the traces of followers and clients on the leader. A span lasts from the arrival of a
// request until its response. It is never active: one turn runs the commands of many callers.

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

/** The spans of one request: one for each traced call. */
export type LeaderSpans = {
  readonly onResult: (result: CallResult) => void;
  readonly onFailure: (error: unknown) => void;
};

/** Returns undefined unless both the caller and this node record traces. */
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
        // A statement of an open transaction is in no entry yet.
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
    // The request is malformed, and the leader rejects it when it runs.
    return [];
  }
}

/** Only the engine can read the statements. The caller's span describes them. */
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
    // A faulty client has sent a bundle under the number of a single call.
    return [];
  }
}
