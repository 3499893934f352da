// Locates the third-party servers and load generators that the benchmarks run.
import { getProgram, type Program } from "@quorate/testkit/programs";
import { buildHashicorpMember } from "./library/build-hashicorp.ts";
import type { Benchmark, ForeignName } from "./measure.ts";

const requested = new Map<ForeignName, Promise<Program>>();

/**
 * Finds a program, unpacking its Debian package if necessary, and caches the result. If the program
 * isn't available, rejects with an error that names the package to install.
 */
export function foreignProgram(name: ForeignName): Promise<Program> {
  const program = requested.get(name) ?? findOrBuild(name);
  requested.set(name, program);
  return program;
}

function findOrBuild(name: ForeignName): Promise<Program> {
  return name === "hashicorp/raft" ? buildHashicorpMember() : getProgram(name);
}

/**
 * Filters out the benchmarks that need an unavailable program, and reports which ones were skipped.
 */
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
      report(`skipping ${users.map(({ name }) => name).join(", ")}:\n${reason}`);
    }
  }
  return benchmarks.filter((benchmark) => !leftOut.has(benchmark));
}

/** Returns the name and version of each program that was found, such as `etcd 3.5.16`. */
export async function foreignVersions(): Promise<readonly string[]> {
  const versions: string[] = [];
  for (const [name, program] of requested) {
    const found = await program.catch(() => undefined);
    if (found?.version !== undefined) versions.push(`${name} ${found.version}`);
  }
  return versions;
}

/**
 * Throws if etcd is older than 3.5. Reads are much slower in those versions, so the comparison
 * would unfairly favour Quorate.
 */
export function checkVersionsToPublish(versions: readonly string[]): void {
  const outdated = versions.find((version) => /^etcd 3\.[0-4]\./.test(version));
  if (outdated === undefined) return;
  throw new Error(
    `\`--readme\` requires etcd 3.5 or later, but found ${outdated}. Put a newer etcd on your ` +
      "PATH (on Debian 13, run `apt install etcd-server`).",
  );
}
