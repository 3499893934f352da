// Runs the application of a template as a process, in a temporary directory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, onTestFinished } from "vitest";

export async function launch(template: string, variables: Readonly<Record<string, string>> = {}) {
  const main = join(import.meta.dirname, "../templates", template, "src/main.ts");
  const cwd = mkdtempSync(join(tmpdir(), "quorate-app-"));
  writeFileSync(join(cwd, "package.json"), '{ "version": "1.4.0" }');
  const [port] = await findFreePorts(1);
  const { NODE_COMPILE_CACHE, AWS_EC2_METADATA_DISABLED } = process.env;
  const inherited = { NODE_COMPILE_CACHE, AWS_EC2_METADATA_DISABLED };
  const env = { ...inherited, PORT: String(port), QUORATE_ADMIN: "0", ...variables };
  const child = spawn(process.execPath, [main], { cwd, env });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  const ended = once(child, "close").then(() => ({ exitCode: child.exitCode, output }));
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal);
    return ended;
  };
  onTestFinished(async () => {
    await stop("SIGKILL");
    rmSync(cwd, { recursive: true });
  });
  const url = `http://127.0.0.1:${port}`;
  const headers = { "content-type": "application/json" };
  /** With a body, the request is a POST. */
  const request = async (path: string, body?: string) => {
    const init = body === undefined ? {} : { method: "POST", headers, body };
    const response = await fetch(`${url}${path}`, init);
    return { status: response.status, body: await response.json() };
  };
  /** Waits without a deadline, because a busy machine may need a minute to bootstrap a cluster. */
  const printed = async (text: string): Promise<void> => {
    while (!output.includes(text)) {
      const hasEnded = await Promise.race([
        once(child.stdout, "data").then(() => false),
        ended.then(() => true),
      ]);
      if (hasEnded) expect(output).toContain(text);
    }
  };
  return { url, ended, stop, request, printed };
}
