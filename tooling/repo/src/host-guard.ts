// Makes the process exit with an error if a library modifies global state. Load it with `node
// --import`.
//
// A library that replaces a global or installs a signal handler affects code that never imported
// it. The only exception we allow is the better-sqlite3 preload script, which exists for
// applications that can't be modified.

/**
 * Skip these globals, because reading them prints a warning unless Node.js was started with a
 * storage file.
 */
const unread = new Set<PropertyKey>(["localStorage", "sessionStorage"]);

const before = hostProperties();
const changes: string[] = [];

process.on("exit", () => {
  const after = hostProperties();
  for (const name of new Set([...before.keys(), ...after.keys()])) {
    if (!Object.is(before.get(name), after.get(name))) changes.push(`${name} was changed`);
  }
  if (process.listenerCount("exit") > 1) changes.push('an "exit" listener was left behind');
  if (changes.length === 0) return;
  process.stderr.write(`${changes.join("\n")}\n`);
  process.exitCode = 1;
});

process.on("newListener", (event: string | symbol) => {
  const name = String(event);
  if (/^SIG|^uncaught|^unhandled/.test(name)) changes.push(`a "${name}" listener was added`);
});

/** Captures the globals, their own and prototype properties, and the environment variables. */
function hostProperties(): ReadonlyMap<string, unknown> {
  const found = new Map<string, unknown>();
  const addProperties = (path: string, owner: unknown): void => {
    if (Object(owner) !== owner) return;
    for (const key of Reflect.ownKeys(Object(owner))) {
      const property: { get?: unknown; value?: unknown } | undefined =
        Object.getOwnPropertyDescriptor(owner, key);
      found.set(`${path}.${String(key)}`, property?.get ?? property?.value);
    }
  };
  // Node.js loads some globals lazily, and loading them can define others, so read them all once
  // first.
  for (const key of globalKeys()) Reflect.get(globalThis, key);
  for (const key of globalKeys()) {
    const value: unknown = Reflect.get(globalThis, key);
    found.set(String(key), value);
    // Skip `process` and the symbol-keyed globals, which Node.js itself modifies at run time.
    if (typeof key === "symbol" || value === process || value === globalThis) continue;
    addProperties(key, value);
    if (typeof value === "function") addProperties(`${key}.prototype`, value.prototype);
  }
  addProperties("process.env", process.env);
  return found;
}

function globalKeys(): readonly (string | symbol)[] {
  return Reflect.ownKeys(globalThis).filter((key) => !unread.has(key));
}
