// Runs code outside of any `AsyncLocalStorage` context.
//
// A node handles work for many callers in a single event loop turn, and that turn inherits the
// context of whichever caller scheduled it. A command that looked up the signed-in user could
// therefore see someone else's. We can't use each caller's own context either, because contexts
// aren't forwarded to the leader.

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

/**
 * Matches the symbols that various Node.js versions use to attach `AsyncLocalStorage` stores to an
 * async resource.
 */
const STORE_SYMBOL = /context|store/i;

const emptyScope = newEmptyScope();
const isInheritable = emptyScope !== undefined && canInherit(emptyScope);
let mayBeInterrupted = false;

/**
 * Calls `run` in an empty async context, which is inherited by any promises, timers and sockets
 * that it creates.
 */
export function inEmptyContext<Value>(run: () => Value): Value {
  if (emptyScope === undefined || mayBeInterrupted) return run();
  // With `--no-async-context-frame`, `run` and `enterWith` write their stores onto the current
  // scope, so give each call its own scope to keep them from leaking.
  const scope: Scope = isInheritable ? Object.create(emptyScope) : emptyScope;
  return scope.runInAsyncScope(run);
}

/**
 * Like `inEmptyContext`, but for code that can be interrupted by a `node:vm` timeout. These
 * timeouts skip `finally` blocks, and Node.js aborts the process if an async scope is never exited,
 * so nested calls must not enter a scope of their own.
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

/**
 * Checks whether a scope can be used as a prototype. This fails in Bun and Deno because their
 * scopes have private fields, but they can safely share one scope since they don't write stores to
 * it.
 */
function canInherit(scope: Scope): boolean {
  const heir: Scope = Object.create(scope);
  try {
    return heir.runInAsyncScope(() => true);
  } catch {
    return false;
  }
}

/**
 * Creates a scope with no stores. Returns undefined in browsers, which don't have async contexts.
 */
function newEmptyScope(): Scope | undefined {
  // Look up `node:async_hooks` at run time, because a static import would break browser bundles.
  const hooks = (globalThis as Runtime).process?.getBuiltinModule?.("node:async_hooks");
  if (hooks === undefined) return undefined;
  // Only run the check on Node.js. Bun and Deno keep their stores in private fields, which we can't
  // clear.
  const isNode = (globalThis as Runtime).navigator?.userAgent?.startsWith("Node.js/");
  if (isNode) checkClearing(hooks);
  return newClearedScope(hooks);
}

/**
 * Verifies that `newClearedScope` works on this version of Node.js, and throws if a store leaks
 * through.
 */
function checkClearing(hooks: AsyncHooks): void {
  const probe = new hooks.AsyncLocalStorage();
  const scope = probe.run("a caller", () => newClearedScope(hooks));
  const leaked = scope.runInAsyncScope(() => probe.getStore());
  // Disable the probe, because an enabled `AsyncLocalStorage` slows down every promise with
  // `--no-async-context-frame`.
  probe.disable();
  if (leaked === undefined) return;
  throw new QuorateError({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: "this version of Node.js would let commands read another caller's `AsyncLocalStorage`",
    hint: "Upgrade Quorate, or use an earlier version of Node.js.",
  });
}

function newClearedScope(hooks: AsyncHooks): Scope {
  const scope = new hooks.AsyncResource("Quorate");
  // If a framework loads this module while handling its first request, the new scope captures that
  // request's context. Node.js doesn't have a public API for creating an empty context, so clear
  // the stores by hand.
  for (const symbol of Object.getOwnPropertySymbols(scope)) {
    if (STORE_SYMBOL.test(symbol.description ?? "")) Reflect.set(scope, symbol, undefined);
  }
  return scope;
}
