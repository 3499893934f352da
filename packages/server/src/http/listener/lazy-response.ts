// A `Response` that is constructed only if something reads it.
//
// A real `Response` wraps its body in a stream. That nearly doubles the time that the HTTP server
// needs for a small answer. Most routes only return the answer, so the listener writes its parts.

/** Everything that a response with a string as its body consists of. */
export type ResponseParts = {
  readonly status: number;
  readonly headers: Record<string, string>;
  readonly text: string;
};

type Deferred = { readonly parts: ResponseParts; real: Response | undefined };

const deferredKey = Symbol("deferred");

const asResponse: ProxyHandler<Deferred> = {
  getPrototypeOf: () => Response.prototype,
  get(deferred, key) {
    if (key === deferredKey) return deferred;
    // `await` reads this property of every result.
    if (key === "then") return undefined;
    deferred.real ??= responseOf(deferred.parts);
    const value: unknown = Reflect.get(deferred.real, key);
    const isMethod = typeof value === "function" && key !== "constructor";
    return isMethod ? value.bind(deferred.real) : value;
  },
};

/** Returns a real `Response`. */
export function responseOf({ status, headers, text }: ResponseParts): Response {
  return new Response(text, { status, headers });
}

/** Returns a stand-in for `responseOf(parts)`. Other HTTP servers may require a real one. */
export function deferredResponse(parts: ResponseParts): Response {
  const standIn: unknown = new Proxy({ parts, real: undefined }, asResponse);
  return standIn as Response; // the proxy has every member of a Response
}

/** Returns the parts of a deferred response, unless it was read: it may have been changed then. */
export function unreadPartsOf(response: Response | undefined): ResponseParts | undefined {
  const deferred: Deferred | undefined = Reflect.get(Object(response), deferredKey);
  return deferred?.real === undefined ? deferred?.parts : undefined;
}
