// Creates functions from the names of a state, such as `call.counters.add`, when they are used: a client does not load the
// state.

/** Returns an object whose members have functions as members. `make` gets both names: `counters.add`. */
export function namedFunctions(make: (path: string) => unknown): unknown {
  return members((definition) => members((name) => make(`${definition}.${name}`)));
}

function members(make: (name: string) => unknown): object {
  const made = new Map<string, unknown>();
  return new Proxy(Object.freeze({}), {
    get(_target, name) {
      // An object with a member `then` would be taken for a promise.
      if (typeof name !== "string" || name === "then") return undefined;
      return made.get(name) ?? made.set(name, make(name)).get(name);
    },
  });
}
