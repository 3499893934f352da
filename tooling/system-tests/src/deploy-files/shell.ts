// Simulates the terminal of someone following a guide. Commands can only reach the Docker engine
// that was configured for the tests.
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { root } from "@quorate/repo/workspace";
import { quote } from "shell-quote";
import { required } from "./variables.ts";

export type Variables = Readonly<Record<string, string>>;

/**
 * Environment variables to drop, as they could point at the user's own cluster, bucket or Docker
 * engine.
 */
const usersOwn = /^(QUORATE_|AWS_|DOCKER_CONTEXT$|BUILDX_BUILDER$|COMPOSE_(?!BAKE$))/;
const cli = [process.execPath, join(root, "packages/cli/dist/bin.js")];
const preamble = `set -euo pipefail; quorate() { ${quote(cli)} "$@"; }`;

export class Shell {
  readonly folder: string;
  readonly #variables: Variables;

  constructor(folder: string, variables: Variables = {}) {
    this.folder = folder;
    this.#variables = variables;
  }

  in(subfolder: string, variables: Variables = {}): Shell {
    return new Shell(resolve(this.folder, subfolder), { ...this.#variables, ...variables });
  }

  /**
   * Runs a script and returns its stdout. If any command fails, rejects with the script's full
   * output.
   */
  async run(script: string): Promise<string> {
    const child = this.start(script);
    child.stdin.end();
    const outputs = [text(child.stdout), text(child.stderr)] as const;
    const [stdout, stderr] = await Promise.all([...outputs, once(child, "close")]);
    if (child.exitCode === 0) return stdout;
    throw new Error(`${script}\nexited with code ${child.exitCode}:\n${stdout}${stderr}`);
  }

  start(script: string): ChildProcessWithoutNullStreams {
    const inherited = Object.entries(process.env).filter(([name]) => !usersOwn.test(name));
    const env = {
      ...Object.fromEntries(inherited),
      DOCKER_HOST: required("QUORATE_TEST_DOCKER_HOST"),
      KUBECONFIG: "/dev/null",
      AWS_EC2_METADATA_DISABLED: "true",
      ...this.#variables,
    };
    return spawn("bash", ["--norc", "-c", `${preamble}\n${script}`], { cwd: this.folder, env });
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), "utf8");
  }

  write(file: string, content: string): void {
    writeFileSync(join(this.folder, file), content);
  }

  /**
   * Replaces every occurrence of a string, or whatever a pattern matches. Throws if there's no
   * match.
   */
  replace(file: string, before: string | RegExp, after: string): void {
    const old = this.read(file);
    if (old.split(before).length === 1) {
      throw new Error(`"${file}" doesn't contain ${String(before)}`);
    }
    const isString = typeof before === "string";
    this.write(file, isString ? old.replaceAll(before, after) : old.replace(before, after));
  }
}
