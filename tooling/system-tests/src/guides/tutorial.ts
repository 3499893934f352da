// Runs through a tutorial using real processes. The tutorial's ports are replaced with free ones,
// and its packages are linked from the workspace instead of being installed.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished } from "vitest";
import { fileNameOf, readSnippets, type Snippet } from "./snippets.ts";

export function readBlocks(path: string): readonly Snippet[] {
  return readSnippets(path).filter(({ kind }) => kind !== "inline");
}

/**
 * Writes the tutorial's files to a new project and links the packages that its first shell block
 * would install. Returns the project directory and the remaining shell blocks.
 */
export async function setUpTutorial(path: string) {
  const blocks = await withFreePorts(readBlocks(path));
  const [install = "", ...scripts] = blocks.flatMap(({ kind, code }) =>
    kind === "sh" ? [code] : [],
  );
  const project = temporaryDirectory();
  writeFileSync(join(project, "package.json"), '{ "type": "module" }');

  for (const name of /^npm install (.+)/m.exec(install)?.[1]?.split(" ") ?? []) {
    const link = join(project, "node_modules", name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(realpathSync(join(import.meta.dirname, "../../node_modules", name)), link);
  }
  for (const block of blocks) {
    const name = fileNameOf(block);
    if (name !== undefined) writeFileSync(join(project, name), block.code);
  }
  return { project, scripts };
}

async function withFreePorts(blocks: readonly Snippet[]): Promise<readonly Snippet[]> {
  const port = /\b(?:[78]10\d|300[1-3])\b/g;
  const written = [...new Set(blocks.flatMap(({ code }) => code.match(port) ?? []))];
  const free = await findFreePorts(written.length);
  return blocks.map((block) => ({
    ...block,
    code: block.code.replaceAll(port, (each) => String(free[written.indexOf(each)])),
  }));
}

/**
 * Runs a script that starts a server on its last line. The server is stopped when the test ends.
 */
export function launch(project: string, script: string) {
  // Use `exec` so that signals go to the server rather than the shell.
  const command = script.replace(/.+$/, "exec env $& 2>&1");
  const child = spawn("sh", ["-c", command], { cwd: project });
  const closed = once(child, "close");
  let output = "";
  child.stdout.on("data", (bytes) => (output += bytes));
  const interrupt = async () => {
    child.kill("SIGINT");
    await closed;
  };
  onTestFinished(interrupt);
  /** Waits until the output matches `pattern`, and returns the first capture group. */
  const waitFor = async (pattern: RegExp) => {
    await expect.poll(() => output).toMatch(pattern);
    return pattern.exec(output)?.[1] ?? "";
  };
  return { script, child, closed, output: () => output, waitFor, interrupt };
}

/** Runs a script and checks that each command prints the output shown in its comment. */
export async function expectCommentedOutput(
  project: string,
  script: string,
  env = process.env,
): Promise<void> {
  const { stdout } = await promisify(execFile)("sh", ["-ec", script], { cwd: project, env });
  expect(stdout.trim().split("\n")).toEqual(script.match(/(?<=# ).+/g));
}
