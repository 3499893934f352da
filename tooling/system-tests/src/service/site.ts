// Simulates an operator's environment: the CLI, plus nodes that use real files and sockets. Each
// node runs in its own process so that it can be killed.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type CliIo, loadConfig, runProgram } from "@quorate/cli/fixtures";
import { adapters, program } from "@quorate/counter/main";
import { onTestFinished, vi } from "vitest";
import { bin } from "./bin.ts";

type Stop = (signal: NodeJS.Signals) => Promise<unknown>;

/** Waits until `condition` is true, with a timeout that's long enough for a heavily loaded host. */
export async function until(condition: () => boolean): Promise<void> {
  await vi.waitUntil(condition, { timeout: 120_000, interval: 20 });
}

/**
 * Manages nodes n1 to n9. In commands and paths, `~` expands to their shared temporary directory.
 */
export class Site {
  readonly directory = mkdtempSync(join(tmpdir(), "quorate-site-"));
  readonly env: Record<string, string> = {};
  /** Every command that has been run so far. */
  readonly commands: string[] = [];
  readonly logs: Record<string, string> = {};
  readonly #running = new Map<string, Stop>();
  readonly #firstPort: number;

  constructor(firstPort: number) {
    this.#firstPort = firstPort;
    onTestFinished(async () => {
      await this.stop([...this.#running.keys()], "SIGKILL");
      rmSync(this.directory, { recursive: true, force: true });
    }, 60_000);
  }

  /**
   * Creates a site with a block of 30 free ports, below the ranges used by other tests and by
   * outgoing connections. The first port stays bound, which reserves the whole block.
   */
  static async create(): Promise<Site> {
    for (let first = 10_200; first < 14_900; first += 30) {
      const servers = Array.from({ length: 30 }, (_, offset) =>
        createServer()
          .listen(first + offset, "127.0.0.1")
          .unref(),
      );
      const isFree = (
        await Promise.allSettled(servers.map((server) => once(server, "listening")))
      ).every(({ status }) => status === "fulfilled");
      for (const server of servers.slice(isFree ? 1 : 0)) server.close();
      if (isFree) return new Site(first);
    }
    throw new Error("couldn't find a block of 30 free ports");
  }

  path(name: string): string {
    return name.replace("~", this.directory);
  }

  read(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  /** Writes a config file containing `changes`, merged over the `base` file if one is given. */
  configure(file: string, changes: object, base?: string): void {
    writeFileSync(
      this.path(file),
      JSON.stringify({ ...(base === undefined ? {} : JSON.parse(this.read(base))), ...changes }),
    );
  }

  addressOf(id: string): { readonly peer: string; readonly http: string; readonly client: string } {
    const at = (offset: number): string =>
      `127.0.0.1:${this.#firstPort + 3 * Number(id.slice(1)) + offset}`;
    return { peer: at(0), http: `https://${at(1)}`, client: at(2) };
  }

  /**
   * Runs a `quorate` command and returns its output. Throws if the command fails, unless the output
   * matches `expected`.
   */
  async quorate(line: string, expected?: RegExp): Promise<string> {
    this.commands.push(line);
    const words = line.split(" ").map((word) => this.path(word));
    const startNode: CliIo["startNode"] = (file, flags) =>
      this.#start(words, loadConfig(file, flags, { env: {}, adapters }).config.id).then(() => 0);
    const argv = ["--timeout-ms", "60000", ...words];
    const io = { env: this.env, startNode };
    const { exitCode, stdout, stderr } = await runProgram(program, argv, io);
    const output = stdout + stderr;
    if (exitCode === 0 || expected?.test(output) === true) return output;
    throw new Error(`quorate ${line}: ${output}`);
  }

  async start(ids: readonly string[], file: string, ...flags: readonly string[]): Promise<void> {
    await Promise.all(
      ids.map((id) => this.quorate([`start --config ${file} --id ${id}`, ...flags].join(" "))),
    );
  }

  async stop(ids: readonly string[], signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    await Promise.all(ids.map(async (id) => this.#running.get(id)?.(signal)));
  }

  /** Starts a node and waits until it's ready. */
  async #start(words: readonly string[], id = ""): Promise<void> {
    let isReady = false;
    const write = (text: string): void => {
      this.logs[id] = (this.logs[id] ?? "") + text;
      isReady ||= text.includes('"msg":"ready"');
    };
    const child = spawn(process.execPath, [bin, ...words]);
    const closed = once(child, "close");
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", write);
    this.#running.set(id, (signal) => {
      child.kill(signal);
      return closed;
    });
    await until(() => isReady || child.exitCode !== null);
    if (!isReady) throw new Error(`node "${id}" failed to start: ${this.logs[id]?.slice(-2000)}`);
  }
}
