// The programs of other projects that benchmarks start: servers and load generators.
import { getProgram, type Program } from "@quorate/testkit/programs";
import { buildHashicorpMember } from "./library/build-hashicorp.ts";
import type { Benchmark, ForeignName } from "./measure.ts";

const requested = new Map<ForeignName, Promise<Program>>();

/**
 * Finds a program, or unpacks its Debian package. Rejects with the name of the package to install.
 * The result is cached.
 */
export function foreignProgram(name: ForeignName): Promise<Program> {
  const program = requested.get(name) ?? findOrBuild(name);
  requested.set(name, program);
  return program;
}

function findOrBuild(name: ForeignName): Promise<Program> {
  return name === "hashicorp/raft" ? buildHashicorpMember() : getProgram(name);
}

/** Returns the benchmarks whose programs are available, and reports the others. */
export async function withoutMissingPrograms(
  benchmarks: readonly Benchmark[],
  report: (text: string) => void,
  provide: (name: ForeignName) => Promise<unknown> = foreignProgram,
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

/** Returns the name and the version of each program that was found, such as `etcd 3.5.16`. */
export async function foreignVersions(): Promise<readonly string[]> {
  const versions: string[] = [];
  for (const [name, program] of requested) {
    const found = await program.catch(() => undefined);
    if (found?.version !== undefined) versions.push(`${name} ${found.version}`);
  }
  return versions;
}

/** Throws if etcd is older than 3.5. Its reads are much slower, which would flatter Quorate. */
export function checkVersionsToPublish(versions: readonly string[]): void {
  const outdated = versions.find((version) => /^etcd 3\.[0-4]\./.test(version));
  if (outdated === undefined) return;
  throw new Error(
    `--readme needs etcd 3.5 or later, but found ${outdated}. ` +
      "Put a later etcd on the PATH (Debian 13: apt install etcd-server).",
  );
}
