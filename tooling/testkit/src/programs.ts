// Provides the third-party programs used by tests and benchmarks. Anything that isn't installed is
// downloaded from Debian, except for rclone and Redis, which come from conda-forge.

import { type CondaProgram, condaPrograms, provideFromConda, versionIn } from "./conda-package.ts";
import { type DebianProgram, execute, provideProgram } from "./debian-package.ts";

/** A program that's ready to run. */
export type Program = {
  readonly path: string;
  readonly env: NodeJS.ProcessEnv;
  /** For example, `3.4.23`. */
  readonly version: string | undefined;
};

export type ProgramName = keyof typeof programs | CondaProgram;

/** The Debian packages that provide each program. */
export const programs = {
  curl: { program: "curl", path: "usr/bin/curl", packages: ["curl"] },
  strace: { program: "strace", path: "usr/bin/strace", packages: ["strace"] },
  "mkfs.ext4": { program: "mkfs.ext4", path: "sbin/mkfs.ext4", packages: ["e2fsprogs"] },
  promtool: { program: "promtool", path: "usr/bin/promtool", packages: ["prometheus"] },
  "nats-server": {
    program: "nats-server",
    path: "usr/sbin/nats-server",
    packages: ["nats-server"],
  },
  etcd: { program: "etcd", path: "usr/bin/etcd", packages: ["etcd-server"] },
  h2load: { program: "h2load", path: "usr/bin/h2load", packages: ["nghttp2-client"] },
  postgres: {
    program: "postgres",
    path: "usr/lib/postgresql/*/bin/postgres",
    packages: ["postgresql"],
    isOutsidePath: true,
  },
} as const satisfies Readonly<Record<string, DebianProgram>>;

/** Overrides for programs that don't support `--version`. */
const versionFlags: Partial<Record<ProgramName, string>> = {
  "mkfs.ext4": "-V",
};

/**
 * Finds a program, unpacking its Debian package if it isn't installed. If that fails, the error
 * gives the cause and the command to install it manually.
 */
export async function getProgram(name: ProgramName): Promise<Program> {
  const { path, libraries } = await provide(name);
  const env = libraries === "" ? process.env : { ...process.env, LD_LIBRARY_PATH: libraries };
  const versionFlag = versionFlags[name] ?? "--version";
  const { stdout, stderr } = await execute(path, [versionFlag], { env });
  return { path, env, version: versionIn(stdout + stderr) };
}

async function provide(name: ProgramName) {
  if (isFromConda(name)) return { path: await provideFromConda(name), libraries: "" };
  return provideProgram(programs[name]).catch((cause: unknown) => {
    const hint = `Debian and Ubuntu: apt-get install ${programs[name].packages.join(" ")}`;
    throw new Error(
      `${name} isn't installed (${hint}) and couldn't be downloaded: ${String(cause)}`,
      { cause },
    );
  });
}

function isFromConda(name: ProgramName): name is CondaProgram {
  return name in condaPrograms;
}
