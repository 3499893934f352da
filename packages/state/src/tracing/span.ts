// The spans of all packages. A span has names and codes, but never an input, a result or the
// message of an error: those may contain private data.

import type * as otel from "@opentelemetry/api";
import { codeOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

type SpanAttributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** The node on which a span is recorded. */
export type TracedNode = { readonly id: string; readonly cluster: string };

type SpanOptions = {
  readonly kind: "internal" | "server" | "client";
  readonly attributes: SpanAttributes;
  readonly node?: TracedNode | undefined;
  /** A span of this process, or the `traceparent` of a remote span. Default: the active span. */
  readonly parent?: Span | string | undefined;
};

type HttpHeaders = { get(name: string): string | null; keys(): Iterable<string> };

/** The module `@opentelemetry/api`. Its own types would not compile where it is not installed. */
type OpenTelemetry = Readonly<Record<"trace" | "context" | "propagation" | "SpanKind", object>>;

const apiSchema = schema.object<OpenTelemetry>({
  trace: schema.port("the API for traces", "getTracer"),
  context: schema.port("the API for contexts", "active", "with"),
  propagation: schema.port("the API for propagation", "extract"),
  SpanKind: schema.object({}),
});
const kinds = { internal: "INTERNAL", server: "SERVER", client: "CLIENT" } as const;
const SAMPLED = 1;
const TRACEPARENT = /^00-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})$/;

// The application passes its copy. A copy of our own would load 50 modules into every program, and
// would ignore an SDK that was registered through an older copy.
//
// The key is global, because a bundle such as the counter service has its own copy of this file.
const API_KEY = Symbol.for("quorate.openTelemetry");

function currentApi(): typeof otel | undefined {
  return Reflect.get(globalThis, API_KEY);
}

/**
 * Makes all nodes and clients of this thread record spans. Pass the whole module
 * `@opentelemetry/api`, version 1, or undefined to stop. The SDK may start later.
 */
export function traceWith(openTelemetry: OpenTelemetry | undefined): void {
  checkArgument(schema.optional(apiSchema), "openTelemetry", openTelemetry);
  Reflect.set(globalThis, API_KEY, openTelemetry);
}

/** True after `traceWith`. Check it before you describe a span. */
export function isTracing(): boolean {
  return currentApi() !== undefined;
}

/** A span that starts when it is created. Without `traceWith`, it records nothing. */
export class Span {
  /** Lets another node continue the trace. Undefined if the span is not sampled. */
  readonly traceparent: string | undefined;
  readonly #span: otel.Span | undefined;
  readonly #context: otel.Context | undefined;
  readonly #isOfDatabase: boolean;

  constructor(name: string, { kind, attributes: own, node, parent }: SpanOptions) {
    const ofNode = node && { "db.namespace": node.cluster, "quorate.node.id": node.id };
    const attributes = { ...ofNode, ...own };
    this.#isOfDatabase = "db.system.name" in attributes;
    const api = currentApi();
    if (api === undefined) return;
    const ofParent =
      typeof parent === "string" ? remoteContext(api, parent) : parent && parent.#context;
    const context = ofParent ?? api.context.active();
    const options = { kind: api.SpanKind[kinds[kind]], attributes };
    this.#span = api.trace.getTracer("quorate").startSpan(name, options, context);
    this.#context = api.trace.setSpan(context, this.#span);
    this.traceparent = traceparentOf(this.#span.spanContext());
  }

  set(attributes: SpanAttributes): void {
    this.#span?.setAttributes(attributes);
  }

  /** Marks the span as failed. Only the code or the class of the error is recorded. */
  fail(error: unknown): void {
    const code = codeOf(error);
    this.set({ "error.type": code ?? (error instanceof Error ? error.name : "_OTHER") });
    if (this.#isOfDatabase) this.set({ "db.response.status_code": code });
    const api = currentApi();
    if (api !== undefined) this.#span?.setStatus({ code: api.SpanStatusCode.ERROR });
  }

  end(): void {
    this.#span?.end();
  }

  /** Calls `run`, whose spans become children of this span. */
  activate<Value>(run: () => Value): Value {
    const api = currentApi();
    if (api === undefined || this.#context === undefined) return run();
    return api.context.with(this.#context, run);
  }

  /** Like `activate`, and ends the span with the result of `run`. */
  async around<Value>(run: () => Value | Promise<Value>): Promise<Value> {
    try {
      return await this.activate(run);
    } catch (error) {
      this.fail(error);
      throw error;
    } finally {
      this.end();
    }
  }
}

/** Calls `handle` in the trace that the headers of an HTTP request name. */
export function continueTrace<Value>(headers: HttpHeaders, handle: () => Value): Value {
  const api = currentApi();
  if (api === undefined) return handle();
  const { context, propagation, trace } = api;
  const active = context.active();
  const extracted = propagation.extract(active, headers, {
    get: (_carrier, name) => headers.get(name) ?? undefined,
    keys: () => [...headers.keys()],
  });
  // An instrumentation of HTTP may have continued the trace. Its span must stay the parent.
  const isContinued =
    trace.getSpanContext(extracted)?.traceId === trace.getSpanContext(active)?.traceId;
  return isContinued ? handle() : context.with(extracted, handle);
}

/** Returns the ids of a span as in W3C Trace Context, or undefined if it is not sampled. */
function traceparentOf({ traceId, spanId, traceFlags }: otel.SpanContext): string | undefined {
  return (traceFlags & SAMPLED) === 0 ? undefined : `00-${traceId}-${spanId}-01`;
}

/** Returns a context with only a span of another process. It is empty for a malformed string. */
function remoteContext({ ROOT_CONTEXT, trace }: typeof otel, traceparent: string): otel.Context {
  const [, traceId, spanId, flags = ""] = TRACEPARENT.exec(traceparent) ?? [];
  if (traceId === undefined || spanId === undefined) return ROOT_CONTEXT;
  const ids = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  return trace.setSpanContext(ROOT_CONTEXT, ids);
}
