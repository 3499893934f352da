// Runs clean-up actions even if this process exits early, for example after Ctrl-C.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const pending = new Set<() => unknown>();
process.on("exit", cleanUpAll);

/** Runs the actions whose results were not disposed. */
export function cleanUpAll(): void {
  // The latest action runs first, so that a process ends before its folder is removed.
  const actions = [...pending].toReversed();
  pending.clear();
  for (const action of actions) action();
}

/** Runs `action` once: when the result is disposed, or else when this process exits. */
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
