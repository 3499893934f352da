// Builds the shell command that reruns a test with this run's seed and depth.
import { relative, resolve } from "node:path";
import { seedOfRun } from "./seeds.ts";
import { root } from "./workspace.ts";

export interface Replay {
  /** The package's directory, either absolute or relative to the workspace root. */
  readonly directory: string;
  /** The package script that ran the test, such as `test:search`. */
  readonly task: string;
  /** The test file, either absolute or relative to the package. Omit it to run the whole task. */
  readonly file?: string | undefined;
  /** The test's title. Omit it to run the whole file. */
  readonly title?: string | undefined;
}

/** Returns a command that can be pasted into a shell at the workspace root. */
export function replayCommand({ directory, task, file, title }: Replay): string {
  const folder = resolve(root, directory);
  const words = [
    `QUORATE_SEED=${seedOfRun()}`,
    `QUORATE_DEPTH=${process.env["QUORATE_DEPTH"] || "normal"}`,
    `pnpm -C ${relative(root, folder)} ${task}`,
  ];
  if (file !== undefined) words.push(relative(folder, resolve(folder, file)));
  // The filter is a regular expression, so use a wildcard for anything that would need escaping.
  if (title !== undefined) words.push(`-t '${title.replaceAll(/[^\w ,:]/g, ".")}'`);
  return words.join(" ");
}
