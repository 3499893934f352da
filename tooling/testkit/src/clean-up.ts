// Makes sure that cleanup actions run even if the process exits early, for example after Ctrl-C.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const pending = new Set<() => unknown>();
process.on("exit", cleanUpAll);

/** Runs every cleanup action that hasn't run yet. */
export function cleanUpAll(): void {
  // Run the actions in reverse order, so that a process is stopped before its directory is deleted.
  const actions = [...pending].toReversed();
  pending.clear();
  for (const action of actions) action();
}

/**
 * Runs `action` exactly once, either when the returned handle is disposed or when the process
 * exits.
 */
export function cleanUp(action: () => unknown): Disposable {
  pending.add(action);
  return {
    [Symbol.dispose]() {
      const wasPending = pending.delete(action);
      if (wasPending) action();
    },
  };
}

export function temporaryFolder(purpose: string): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(tmpdir(), `quorate-${purpose}-`));
  return { path, ...cleanUp(() => rmSync(path, { recursive: true, force: true, maxRetries: 5 })) };
}
