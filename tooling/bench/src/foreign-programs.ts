// The programs of other projects that benchmarks start: servers and load generators.
import { getProgram, type Program, type ProgramName } from "@quorate/testkit/programs";
import type { Benchmark } from "./measure.ts";

const requested = new Map<ProgramName, Promise<Program>>();

/**
 * Finds a program, or unpacks its Debian package. Rejects with the name of the package to install.
 * The result is cached.
 */
export function foreignProgram(name: ProgramName): Promise<Program> {
  const program = requested.get(name) ?? getProgram(name);
  requested.set(name, program);
  return program;
}

/** Returns the benchmarks whose programs are available, and reports the others. */
export async function withoutMissingPrograms(
  benchmarks: readonly Benchmark[],
  report: (text: string) => void,
  provide: (name: ProgramName) => Promise<unknown> = foreignProgram,
): Promise<readonly Benchmark[]> {
  const leftOut = new Set<Benchmark>();
  for (const program of new Set(benchmarks.flatMap(({ needs = [] }) => needs))) {
    try {
      await provide(program);
    } catch (error) {
      const users = benchmarks.filter(({ needs }) => needs?.includes(program));
      for (const user of users) leftOut.add(user);
      const reason = error instanceof Error ? error.message : String(error);
      report(`not measured: ${users.map(({ name }) => name).join(", ")}\n${reason}`);
    }
  }
  return benchmarks.filter((benchmark) => !leftOut.has(benchmark));
}

/** Returns the name and the version of each program that was found, such as `etcd 3.4.23`. */
export async function foreignVersions(): Promise<readonly string[]> {
  const versions: string[] = [];
  for (const [name, program] of requested) {
    const found = await program.catch(() => undefined);
    if (found?.version !== undefined) versions.push(`${name} ${found.version}`);
  }
  return versions;
}
