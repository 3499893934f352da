// Runs programs in an empty folder that has installed only this package.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";

/**
 * Creates a project with this program. The returned `lines` collects the output of all its
 * instances.
 */
export function newProject(program: string) {
  const folder = temporaryDirectory();
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(join(import.meta.dirname, ".."), join(folder, "node_modules/quorate"));
  writeFileSync(join(folder, "app.mjs"), program);
  const lines: string[] = [];
  const launch = (variables: Readonly<Record<string, string | undefined>> = {}) => {
    const { NODE_COMPILE_CACHE, AWS_EC2_METADATA_DISABLED } = process.env;
    const env = { NODE_COMPILE_CACHE, AWS_EC2_METADATA_DISABLED, ...variables };
    const flags = ["app.mjs"];
    const child = spawn(process.execPath, flags, { cwd: folder, env });
    const exitCode = once(child, "close").then(() => child.exitCode);
    const own: string[] = [];
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on("line", (line) => {
        lines.push(line);
        own.push(line);
      });
    }
    const stop = (signal: NodeJS.Signals) => {
      child.kill(signal);
      return exitCode;
    };
    onTestFinished(async () => void (await stop("SIGKILL")));
    return { lines: own, exitCode, stop };
  };
  return { folder, lines, launch };
}
