// A `Response` that is constructed only if a handler or a middleware reads it.
//
// A real `Response` wraps its body in a stream, which nearly doubles the CPU time of a small
// request. `@hono/node-server` avoids that by replacing the global class, but a library must not
// change globals. So the listener writes the parts of an untouched response to the socket itself.

import type { ContentfulStatusCode } from "hono/utils/http-status";

/** A response whose body is a string. */
export type ResponseParts = {
  readonly status: ContentfulStatusCode;
  readonly headers: Record<string, string>;
  readonly text: string;
};

/** `real` is undefined until the response is read. From then on, `parts` may be outdated. */
export type LazyState = { readonly parts: ResponseParts; real: Response | undefined };

const stateKey = Symbol("lazy response");

const proxyHandler: ProxyHandler<LazyState> = {
  getPrototypeOf: () => Response.prototype,
  get(state, key) {
    if (key === stateKey) return state;
    // `await` reads this property of every result.
    if (key === "then") return undefined;
    const { text, status, headers } = state.parts;
    state.real ??= new Response(text, { status, headers });
    const value: unknown = Reflect.get(state.real, key);
    const isMethod = typeof value === "function" && key !== "constructor";
    return isMethod ? value.bind(state.real) : value;
  },
};

/** Only the node's own listener accepts the result. Other HTTP servers need a real `Response`. */
export function lazyResponse(parts: ResponseParts): Response {
  const proxy: unknown = new Proxy({ parts, real: undefined }, proxyHandler);
  return proxy as Response; // the proxy has every member of a Response
}

/** Returns undefined for a real `Response`. */
export function lazyStateOf(response: Response): LazyState | undefined {
  return Reflect.get(Object(response), stateKey);
}

/** Returns true for a lazy response that has not been read. */
export function isUntouched(response: Response): boolean {
  const state = lazyStateOf(response);
  return state !== undefined && state.real === undefined;
}
