// Makes `error instanceof LibsqlError` true for the errors of `libsql(db)`, with the classes of an
// installed `@libsql/client`. Without that package, this file does nothing.
//
// Inheritance cannot do this. The package has separate classes for `import` and `require`, and an
// error must stay a `QuorateError`, so that `serve` responds with its code and outcome. So those
// classes get a `Symbol.hasInstance`, whose result for all other values stays the same.

import { createRequire } from "node:module";
import { dirname, join } from "node:path";

type Test = (value: unknown) => boolean;

/** `tests` has the name of each class, and recognises its further instances. */
export function extendRealClasses(tests: Readonly<Record<string, Test>>): void {
  // The application may have its own copy of the package, which this file cannot resolve.
  const origins = [import.meta.url, process.argv[1]].filter((origin) => origin !== undefined);
  for (const classes of new Set(origins.flatMap(loadClasses))) {
    for (const [name, test] of Object.entries(tests)) extend(classes[name], test);
  }
}

/** Loads only the small module with the classes, and not the native code of libsql. */
function loadClasses(origin: string): Record<string, unknown>[] {
  try {
    const load = createRequire(createRequire(origin).resolve("@libsql/client"));
    const forRequire = load.resolve("@libsql/core/api");
    const forImport = join(dirname(forRequire), "../lib-esm/api.js");
    return [load(forRequire), load(forImport)];
  } catch {
    // The package is missing or bundled. This failure must not replace the error of a statement.
    return [];
  }
}

function extend(realClass: unknown, test: Test): void {
  if (typeof realClass !== "function") return;
  const inherited = realClass[Symbol.hasInstance];
  function hasInstance(this: unknown, value: unknown): boolean {
    // Subclasses inherit this function, and must not match.
    return inherited.call(this, value) || (this === realClass && test(value));
  }
  Reflect.defineProperty(realClass, Symbol.hasInstance, { value: hasInstance, configurable: true });
}
