// Tracing support shared by all packages. Spans record names and error codes, but never inputs,
// results or error messages, since those may contain private data.

import type * as otel from "@opentelemetry/api";
import { codeOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

type SpanAttributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** Identifies the node that a span is recorded on. */
export type TracedNode = { readonly id: string; readonly cluster: string };

type SpanOptions = {
  readonly kind: "internal" | "server" | "client";
  readonly attributes: SpanAttributes;
  readonly node?: TracedNode | undefined;
  /**
   * The parent span, given as a local `Span` or a remote span's `traceparent`. Defaults to the
   * active span.
   */
  readonly parent?: Span | string | undefined;
};

type HttpHeaders = { get(name: string): string | null; keys(): Iterable<string> };

/**
 * The `@opentelemetry/api` module. Its real types aren't used here, because they wouldn't compile
 * in projects that don't have it installed.
 */
type OpenTelemetry = Readonly<Record<"trace" | "context" | "propagation" | "SpanKind", object>>;

const apiSchema = schema.object<OpenTelemetry>({
  trace: schema.port("the OpenTelemetry trace API", "getTracer"),
  context: schema.port("the OpenTelemetry context API", "active", "with"),
  propagation: schema.port("the OpenTelemetry propagation API", "extract"),
  SpanKind: schema.object({}),
});
const kinds = { internal: "INTERNAL", server: "SERVER", client: "CLIENT" } as const;
const SAMPLED = 1;
const TRACEPARENT = /^00-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})$/;

// The application passes in its own copy of the OpenTelemetry API. Importing it ourselves would
// load 50 modules into every application, and would miss an SDK that was registered through an
// older copy.
//
// The API is stored under a global symbol because bundles such as the counter service contain their
// own copy of this file.
const API_KEY = Symbol.for("quorate.openTelemetry");

function currentApi(): typeof otel | undefined {
  return Reflect.get(globalThis, API_KEY);
}

/**
 * Enables tracing for all nodes and clients in this thread. Pass the entire `@opentelemetry/api`
 * module (version 1), or undefined to disable tracing. The SDK doesn't have to be started yet.
 */
export function traceWith(openTelemetry: OpenTelemetry | undefined): void {
  checkArgument(schema.optional(apiSchema), "openTelemetry", openTelemetry);
  Reflect.set(globalThis, API_KEY, openTelemetry);
}

/**
 * Returns true if tracing has been enabled with `traceWith`. Check this before building a span's
 * name and attributes.
 */
export function isTracing(): boolean {
  return currentApi() !== undefined;
}

/**
 * A span that starts as soon as it's constructed. It's a no-op unless tracing has been enabled with
 * `traceWith`.
 */
export class Span {
  /** Pass this to another node to continue the trace there. Undefined if the span isn't sampled. */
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

  /** Marks the span as failed. Only the error's code or class name is recorded. */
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

  /**
   * Calls `run` with this span active, so that any spans it creates become children of this one.
   */
  activate<Value>(run: () => Value): Value {
    const api = currentApi();
    if (api === undefined || this.#context === undefined) return run();
    return api.context.with(this.#context, run);
  }

  /**
   * Like `activate`, but also ends the span when `run` settles, marking it as failed if `run`
   * throws.
   */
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

/** Calls `handle` in the trace context propagated by an HTTP request's headers. */
export function continueTrace<Value>(headers: HttpHeaders, handle: () => Value): Value {
  const api = currentApi();
  if (api === undefined) return handle();
  const { context, propagation, trace } = api;
  const active = context.active();
  const extracted = propagation.extract(active, headers, {
    get: (_carrier, name) => headers.get(name) ?? undefined,
    keys: () => [...headers.keys()],
  });
  // If HTTP instrumentation has already continued this trace, keep its span as the parent.
  const isContinued =
    trace.getSpanContext(extracted)?.traceId === trace.getSpanContext(active)?.traceId;
  return isContinued ? handle() : context.with(extracted, handle);
}

/**
 * Formats a span's IDs as a W3C Trace Context `traceparent`, or returns undefined if the span isn't
 * sampled.
 */
function traceparentOf({ traceId, spanId, traceFlags }: otel.SpanContext): string | undefined {
  return (traceFlags & SAMPLED) === 0 ? undefined : `00-${traceId}-${spanId}-01`;
}

/**
 * Returns a context that contains only the given remote span, or an empty context if `traceparent`
 * is malformed.
 */
function remoteContext({ ROOT_CONTEXT, trace }: typeof otel, traceparent: string): otel.Context {
  const [, traceId, spanId, flags = ""] = TRACEPARENT.exec(traceparent) ?? [];
  if (traceId === undefined || spanId === undefined) return ROOT_CONTEXT;
  const ids = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  return trace.setSpanContext(ROOT_CONTEXT, ids);
}
