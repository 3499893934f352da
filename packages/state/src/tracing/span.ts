// The spans of all packages. A span has names and codes, but never an input, a result or the
// message of an error: those may contain private data.

import type * as otel from "@opentelemetry/api";
import { codeOf } from "@quorate/contracts";
import {
  activeContext,
  inContext,
  registered,
  remoteContext,
  traceIdIn,
  traceparentOf,
  withSpan,
} from "./opentelemetry.ts";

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

// oxlint-disable typescript/no-unsafe-enum-assignment -- importing the enums would load the API

/** The values of `SpanKind` and `SpanStatusCode`. */
const kinds = { internal: 0, server: 1, client: 2 } as const;
const STATUS_ERROR = 2;

/** True if the application has registered an SDK. Check it before you describe a span. */
export function isTracing(): boolean {
  return registered()?.trace !== undefined;
}

/** A span that starts when it is created. Without an SDK, it records nothing. */
export class Span {
  /** Lets another node continue the trace. Undefined if the span is not sampled. */
  readonly traceparent: string | undefined;
  readonly #span: otel.Span | undefined;
  readonly #context: otel.Context;
  readonly #isOfDatabase: boolean;

  constructor(name: string, { kind, attributes: own, node, parent }: SpanOptions) {
    const ofNode = node && { "db.namespace": node.cluster, "quorate.node.id": node.id };
    const attributes = { ...ofNode, ...own };
    const context = Span.#contextOf(parent);
    const tracer = registered()?.trace?.getTracer("quorate");
    const span = tracer?.startSpan(name, { kind: kinds[kind], attributes }, context);
    this.traceparent = span && traceparentOf(span.spanContext());
    this.#span = span;
    this.#context = span === undefined ? context : withSpan(context, span);
    this.#isOfDatabase = "db.system.name" in attributes;
  }

  set(attributes: SpanAttributes): void {
    this.#span?.setAttributes(attributes);
  }

  /** Marks the span as failed. Only the code or the class of the error is recorded. */
  fail(error: unknown): void {
    const code = codeOf(error);
    this.set({ "error.type": code ?? (error instanceof Error ? error.name : "_OTHER") });
    if (this.#isOfDatabase) this.set({ "db.response.status_code": code });
    this.#span?.setStatus({ code: STATUS_ERROR });
  }

  end(): void {
    this.#span?.end();
  }

  /** Calls `run`, whose spans become children of this span. */
  activate<Value>(run: () => Value): Value {
    return inContext(this.#context, run);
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

  static #contextOf(parent: SpanOptions["parent"]): otel.Context {
    if (parent === undefined) return activeContext();
    return typeof parent === "string" ? remoteContext(parent) : parent.#context;
  }
}

/** Calls `handle` in the trace that the headers of an HTTP request name. */
export function continueTrace<Value>(headers: HttpHeaders, handle: () => Value): Value {
  const active = activeContext();
  const extracted = registered()?.propagation?.extract(active, headers, {
    get: (_carrier, name) => headers.get(name) ?? undefined,
    keys: () => [...headers.keys()],
  });
  // An instrumentation of HTTP may have continued the trace. Its span must stay the parent.
  if (extracted === undefined || traceIdIn(extracted) === traceIdIn(active)) return handle();
  return inContext(extracted, handle);
}
