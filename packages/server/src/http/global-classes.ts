// `@hono/node-server` replaces the global `Request` and `Response` by faster subclasses. The results of `fetch` and `clone` are still
// instances of the original classes, so `instanceof Response` would be false for them in the whole program.

let classes: PropertyDescriptorMap | undefined;

/** Makes `instanceof` accept instances of the original classes again. Call it after each `getRequestListener`. */
export function restoreInstanceOf(): void {
  classes ??= { Request: widened(Request, "Request"), Response: widened(Response, "Response") };
  Object.defineProperties(globalThis, classes);
}

/** Returns a subclass, because the library relies on `instanceof` of its own class before it reads private fields. */
function widened(
  replacement: new (...parameters: never[]) => object,
  name: string,
): PropertyDescriptor {
  const original: unknown = Object.getPrototypeOf(replacement);
  class Widened extends replacement {
    static override [Symbol.hasInstance](value: unknown): boolean {
      // Subclasses of the application inherit this method.
      return Function.prototype[Symbol.hasInstance].call(this === Widened ? original : this, value);
    }
  }
  return {
    value: Object.defineProperty(Widened, "name", { value: name }),
    writable: true,
    configurable: true,
  };
}
