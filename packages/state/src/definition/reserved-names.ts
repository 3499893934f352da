// Lists the property names that other software probes for on arbitrary objects. A client creates a
// function for any property that's read from it, so without these exceptions, a logger, test runner
// or framework could send calls just by inspecting the client.

const probedNames = new Set([
  // Used by `await` and `JSON.stringify`.
  "then",
  "toJSON",
  // Used by Jest and Vitest matchers and formatters.
  "asymmetricMatch",
  "_isMockFunction",
  "nodeType",
  "tagName",
  "hasAttribute",
  // NestJS provider lifecycle hooks.
  "onModuleInit",
  "onModuleDestroy",
  "onApplicationBootstrap",
  "beforeApplicationShutdown",
  "onApplicationShutdown",
]);

/**
 * Matches the marker properties used by Vue, React, Immutable.js and module loaders, such as
 * `__v_raw` and `$$typeof`.
 */
const markerPattern = /^(?:__|\$\$|@@)/;

/** Returns true if `name` can't be used for a definition, table, command or query. */
export function isReservedName(name: string): boolean {
  return probedNames.has(name) || markerPattern.test(name) || name in Object.prototype;
}
