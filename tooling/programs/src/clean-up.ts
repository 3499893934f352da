// Cleans up also if this process exits early, for example after Ctrl-C.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const pending = new Set<() => unknown>();
// The latest first, so that a process ends before its folder is removed.
process.on("exit", () => [...pending].toReversed().forEach((action) => action()));

/** Runs `action` once: when the result is disposed, or else when this process exits. */
export function cleanUp(action: () => unknown): Disposable {
  pending.add(action);
  return { [Symbol.dispose]: () => void (pending.delete(action) && action()) };
}

export function temporaryFolder(purpose: string): Disposable & { readonly path: string } {
  const path = mkdtempSync(join(tmpdir(), `quorate-${purpose}-`));
  return { path, ...cleanUp(() => rmSync(path, { recursive: true, force: true, maxRetries: 5 })) };
}
