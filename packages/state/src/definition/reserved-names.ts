// Names that other programs look up on any object. A client creates a function for every name that
// is read from it. If it did so for these names, a logger, a test runner or a framework would send
// calls just by inspecting the client.

const probedNames = new Set([
  // The language: `await` and `JSON.stringify`.
  "then",
  "toJSON",
  // The matchers and printers of Jest and Vitest.
  "asymmetricMatch",
  "_isMockFunction",
  "nodeType",
  "tagName",
  "hasAttribute",
  // The lifecycle of a provider in NestJS.
  "onModuleInit",
  "onModuleDestroy",
  "onApplicationBootstrap",
  "beforeApplicationShutdown",
  "onApplicationShutdown",
]);

/** The markers of Vue, React, Immutable.js and module loaders, such as `__v_raw` and `$$typeof`. */
const markerPattern = /^(?:__|\$\$|@@)/;

/** Returns true if no definition, table, command or query may have this name. */
export function isReservedName(name: string): boolean {
  return probedNames.has(name) || markerPattern.test(name) || name in Object.prototype;
}
