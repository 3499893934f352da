// Runs this package's programs in child processes. Many tests start them, so we enable the compile
// cache to speed up startup.
import { execFile } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";

export type Ended = {
  readonly code: number | string | null;
  readonly stdout: string;
  readonly stderr: string;
};

type ProcessOptions = {
  readonly variables?: Readonly<Record<string, string>>;
  readonly nodeFlags?: readonly string[];
};

const env = { ...process.env, NODE_COMPILE_CACHE: join(tmpdir(), "quorate-compiled") };
/** Makes the program report each seed that it simulates, so that it isn't mistaken for a hang. */
const reportSeeds = `--import=${import.meta.resolve("@quorate/repo/progress")}`;

/**
 * Resolves when the program has ended, with whatever exit code. `path` is relative to this package.
 */
export function runProgram(path: string, ...args: readonly string[]): Promise<Ended> {
  return runProgramWith({}, path, args);
}

/** Like {@link runProgram}, with further environment variables or flags of Node. */
export function runProgramWith(
  { variables = {}, nodeFlags = [] }: ProcessOptions,
  path: string,
  args: readonly string[],
): Promise<Ended> {
  const { promise, resolve } = Promise.withResolvers<Ended>();
  const program = fileURLToPath(new URL(`../../${path}`, import.meta.url));
  const options = { env: { ...env, ...variables }, maxBuffer: 2 ** 26 };
  // If the program is a TypeScript source file, it should import the other packages from source
  // too. A built program should import the built packages, just as it would when installed.
  const conditions = path.endsWith(".ts") ? ["--conditions=quorate-source"] : [];
  execFile(
    process.execPath,
    [...conditions, reportSeeds, ...nodeFlags, program, ...args],
    options,
    (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (error.code ?? null), stdout, stderr }),
  );
  return promise;
}
