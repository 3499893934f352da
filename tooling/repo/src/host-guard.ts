// Fails a process in which a library has changed its host. Load it with `node --import`.
//
// A library that replaces a global or handles a signal changes the behaviour of code that never
// imported it. The one exception is the preload of better-sqlite3, whose program cannot be changed.

/** Reading them prints a warning unless Node was started with a file for them. */
const unread = new Set<PropertyKey>(["localStorage", "sessionStorage"]);

const before = hostProperties();
const changes: string[] = [];

process.on("exit", () => {
  const after = hostProperties();
  for (const name of new Set([...before.keys(), ...after.keys()])) {
    if (!Object.is(before.get(name), after.get(name))) changes.push(`${name} was changed`);
  }
  if (process.listenerCount("exit") > 1) changes.push("a listener for exit remains");
  if (changes.length === 0) return;
  process.stderr.write(`${changes.join("\n")}\n`);
  process.exitCode = 1;
});

process.on("newListener", (event: string | symbol) => {
  const name = String(event);
  if (/^SIG|^uncaught|^unhandled/.test(name)) changes.push(`a listener for ${name} was added`);
});

/** Returns the globals, their properties, those of their prototypes, and the environment. */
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
  // Node loads some globals when they are first read, and that defines further ones.
  for (const key of globalKeys()) Reflect.get(globalThis, key);
  for (const key of globalKeys()) {
    const value: unknown = Reflect.get(globalThis, key);
    found.set(String(key), value);
    // Node itself changes `process` while it runs, and the hidden globals.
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
