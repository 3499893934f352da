// Finds the SDK that the application has registered with `@opentelemetry/api`.
//
// All copies of version 1 of that package share their registrations through a global symbol. This
// file reads them there, and imports only types. A copy of our own would load 50 modules into every
// program, and would ignore an SDK that was registered through an older copy.

import type {
  Context,
  ContextManager,
  Span,
  SpanContext,
  TextMapPropagator,
  TracerProvider,
} from "@opentelemetry/api";

type Registrations = {
  readonly trace?: TracerProvider;
  readonly context?: ContextManager;
  readonly propagation?: TextMapPropagator;
};
type Parent = Pick<Span, "spanContext" | "isRecording">;

const REGISTRATIONS = Symbol.for("opentelemetry.js.api.1");
const ACTIVE_SPAN = Symbol.for("OpenTelemetry Context Key SPAN");
const SAMPLED = 1;
const TRACEPARENT = /^00-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})$/;

/** The result is not cached, because an application may start its SDK after its node. */
export function registered(): Registrations | undefined {
  return (globalThis as { [REGISTRATIONS]?: Registrations })[REGISTRATIONS];
}

export function activeContext(): Context {
  return registered()?.context?.active() ?? emptyContext();
}

export function inContext<Value>(context: Context, run: () => Value): Value {
  const manager = registered()?.context;
  return manager === undefined ? run() : manager.with(context, run);
}

export function withSpan(context: Context, span: Parent): Context {
  return context.setValue(ACTIVE_SPAN, span);
}

export function traceIdIn(context: Context): string | undefined {
  const span = context.getValue(ACTIVE_SPAN) as Parent | undefined; // see `withSpan`
  return span?.spanContext().traceId;
}

/** Returns the ids of a span as in W3C Trace Context, or undefined if it is not sampled. */
export function traceparentOf({ traceId, spanId, traceFlags }: SpanContext): string | undefined {
  return (traceFlags & SAMPLED) === 0 ? undefined : `00-${traceId}-${spanId}-01`;
}

/** Returns a context with only a span of another process. It is empty for a malformed string. */
export function remoteContext(traceparent: string): Context {
  const [, traceId, spanId, flags = ""] = TRACEPARENT.exec(traceparent) ?? [];
  if (traceId === undefined || spanId === undefined) return emptyContext();
  const ids = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  return withSpan(emptyContext(), { spanContext: () => ids, isRecording: () => false });
}

function emptyContext(): Context {
  return contextOf({});
}

function contextOf(values: Readonly<Record<symbol, unknown>>): Context {
  return {
    getValue: (key) => values[key],
    setValue: (key, value) => contextOf({ ...values, [key]: value }),
    deleteValue: (key) => contextOf({ ...values, [key]: undefined }),
  };
}
