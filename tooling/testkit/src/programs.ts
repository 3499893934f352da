// The programs of other projects that tests and benchmarks need. If the system lacks a program, it
// is taken from Debian's packages, or for rclone from conda-forge.

import { type DebianProgram, execute, provideProgram } from "./debian-package.ts";
import { provideRclone } from "./s3/rclone.ts";

/** A program that can be started. */
export type Program = {
  readonly path: string;
  readonly env: NodeJS.ProcessEnv;
  /** Such as `3.4.23`. */
  readonly version: string | undefined;
};

export type ProgramName = keyof typeof programs | "rclone";

/** Each program with the package that contains it. */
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
  "redis-server": {
    program: "redis-server",
    path: "usr/bin/redis-server",
    packages: ["redis-server"],
  },
  "redis-benchmark": {
    program: "redis-benchmark",
    path: "usr/bin/redis-benchmark",
    packages: ["redis-tools"],
  },
  postgres: {
    program: "postgres",
    path: "usr/lib/postgresql/*/bin/postgres",
    packages: ["postgresql"],
    isOutsidePath: true,
  },
} as const satisfies Readonly<Record<string, DebianProgram>>;

/** The default is `--version`. */
const versionFlags: Partial<Record<ProgramName, string>> = {
  "mkfs.ext4": "-V",
};

/**
 * Finds a program, or unpacks its Debian package. Rejects with the cause and the command that
 * installs the program.
 */
export async function getProgram(name: ProgramName): Promise<Program> {
  const { path, libraries } = await provide(name);
  const env = libraries === "" ? process.env : { ...process.env, LD_LIBRARY_PATH: libraries };
  const versionFlag = versionFlags[name] ?? "--version";
  const { stdout, stderr } = await execute(path, [versionFlag], { env });
  return { path, env, version: /\d+(\.\d+)+/.exec(stdout + stderr)?.[0] };
}

async function provide(name: ProgramName) {
  if (name === "rclone") return { path: await provideRclone(), libraries: "" };
  return provideProgram(programs[name]).catch((cause: unknown) => {
    const hint = `Debian and Ubuntu: apt-get install ${programs[name].packages.join(" ")}`;
    throw new Error(
      `${name} is not installed (${hint}), and could not be downloaded: ${String(cause)}`,
      { cause },
    );
  });
}
