// Finds out which files and directories a program has left unflushed. This needs Linux.

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { getProgram } from "./programs.ts";
import { temporaryDirectory } from "./temporary-directory.ts";

/**
 * Runs Node.js under strace, and returns the paths that it created in `directory` and those of
 * them, or of their parents, that it didn't fsync afterwards. `args` must use absolute paths.
 */
export async function traceFlushes(
  directory: string,
  args: readonly string[],
): Promise<{ readonly created: readonly string[]; readonly unflushed: readonly string[] }> {
  const trace = join(temporaryDirectory(), "trace");
  const calls = "trace=/^(openat|mkdir|rename|f(data)?sync)";
  const flags = ["-fyz", "--seccomp-bpf", "-o", trace, "-e", calls];
  const command = [...flags, process.execPath, "--conditions=quorate-source", ...args];
  const strace = await getProgram("strace");
  await new Promise((resolve) => execFile(strace.path, command, { env: strace.env }, resolve));

  const created: string[] = [];
  const unflushed = new Set<string>();
  for (const line of readFileSync(trace, "utf8").split("\n")) {
    unflushed.delete(/sync\(\d+<(.+)>\)/.exec(line)?.[1] ?? "");
    const path = /"([^"]+)"[^"]*$/.exec(line)?.[1];
    if (path?.startsWith(directory) !== true || !/O_CREAT|mkdir|rename/.test(line)) continue;
    created.push(path);
    unflushed.add(dirname(path));
    if (line.includes("O_CREAT")) unflushed.add(path);
  }
  return { created, unflushed: [...unflushed] };
}
