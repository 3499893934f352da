// Runs code without the stores of any `AsyncLocalStorage`.
//
// A node does the work of many callers in one turn, and that turn inherits the context of whichever
// caller has scheduled it. A command that reads the signed-in user would so get another user. The
// caller's own context is no alternative, because it does not travel to the leader.

import { QuorateError } from "../errors.ts";

type Scope = { runInAsyncScope<Value>(run: () => Value): Value };
type Storage = {
  run<Value>(store: unknown, run: () => Value): Value;
  getStore(): unknown;
  disable(): void;
};
type AsyncHooks = {
  readonly AsyncResource: new (type: string) => Scope;
  readonly AsyncLocalStorage: new () => Storage;
};
type Runtime = {
  readonly process?: { getBuiltinModule?(name: string): AsyncHooks | undefined };
  readonly navigator?: { readonly userAgent?: string };
};

/** Matches the symbols under which the versions of Node keep the stores of a resource. */
const STORE_SYMBOL = /context|store/i;

const emptyScope = newEmptyScope();
const isInheritable = emptyScope !== undefined && canInherit(emptyScope);
let mayBeInterrupted = false;

/** Calls `run` in an empty context. Its promises, timers and sockets inherit that context. */
export function inEmptyContext<Value>(run: () => Value): Value {
  if (emptyScope === undefined || mayBeInterrupted) return run();
  // Node 22 writes the stores of `run` and `enterWith` to the scope, so no two calls share one.
  const scope: Scope = isInheritable ? Object.create(emptyScope) : emptyScope;
  return scope.runInAsyncScope(run);
}

/**
 * Like `inEmptyContext`, around a timeout of `node:vm`. Such a timeout skips `finally` blocks, and
 * Node ends the process if a scope is never left. So nested calls enter no further scope.
 */
export function inInterruptibleContext<Value>(run: () => Value): Value {
  return inEmptyContext(() => {
    const before = mayBeInterrupted;
    mayBeInterrupted = true;
    try {
      return run();
    } finally {
      mayBeInterrupted = before;
    }
  });
}

/** False in Bun and Deno, whose scopes have private fields. They write no stores to a scope. */
function canInherit(scope: Scope): boolean {
  const heir: Scope = Object.create(scope);
  try {
    return heir.runInAsyncScope(() => true);
  } catch {
    return false;
  }
}

/** Returns undefined in browsers, which have no contexts. */
function newEmptyScope(): Scope | undefined {
  // An import would break the bundles for browsers.
  const hooks = (globalThis as Runtime).process?.getBuiltinModule?.("node:async_hooks");
  if (hooks === undefined) return undefined;
  // Bun and Deno keep the stores in private fields, which cannot be cleared.
  const isNode = (globalThis as Runtime).navigator?.userAgent?.startsWith("Node.js/");
  if (isNode) checkClearing(hooks);
  return newClearedScope(hooks);
}

/** Throws if this version of Node keeps its stores where `newClearedScope` does not find them. */
function checkClearing(hooks: AsyncHooks): void {
  const probe = new hooks.AsyncLocalStorage();
  const scope = probe.run("a caller", () => newClearedScope(hooks));
  const leaked = scope.runInAsyncScope(() => probe.getStore());
  // In Node 22, an enabled storage slows every promise.
  probe.disable();
  if (leaked === undefined) return;
  throw new QuorateError({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: "in this version of Node, commands could read the AsyncLocalStorage of another caller",
    hint: "Update Quorate, or use an earlier version of Node.",
  });
}

function newClearedScope(hooks: AsyncHooks): Scope {
  const scope = new hooks.AsyncResource("Quorate");
  // A framework may load this module during its first request, whose context the scope has then
  // captured. Node has no public way to create an empty context.
  for (const symbol of Object.getOwnPropertySymbols(scope)) {
    if (STORE_SYMBOL.test(symbol.description ?? "")) Reflect.set(scope, symbol, undefined);
  }
  return scope;
}
