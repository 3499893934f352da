// Runs one node as a child process, and keeps its log so that a failed test can quote it.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { cleanUp } from "@quorate/testkit/clean-up";
import type { Command } from "@quorate/testkit/processes";
import { onTestFinished } from "vitest";
import { waitFor } from "./wait-for.ts";

const maxQuotedLines = 12;

export class NodeProcess {
  readonly name: string;
  readonly #child: ChildProcess;
  #log = "";

  constructor(name: string, [program, ...args]: Command) {
    this.name = name;
    const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe"] });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (text: string) => {
        this.#log += text;
      });
    }
    const closed = once(child, "close");
    const killer = cleanUp(() => child.kill("SIGKILL"));
    onTestFinished(async () => {
      killer[Symbol.dispose]();
      await closed;
    });
  }

  get hasExited(): boolean {
    return this.#exit !== null;
  }

  get #exit(): number | string | null {
    return this.#child.exitCode ?? this.#child.signalCode;
  }

  checkRunning(): void {
    if (!this.hasExited) return;
    throw new Error(`${this.name} exited unexpectedly (${this.#exit}):\n${this.#log.slice(-3000)}`);
  }

  async printed(pattern: RegExp): Promise<void> {
    await waitFor(`${this.name} to log ${pattern}`, () => {
      if (!this.hasExited && !pattern.test(this.#log)) throw new Error("no line matches");
    });
    this.checkRunning();
  }

  /** Sends SIGTERM, and rejects unless the node shuts down cleanly. */
  async stop(): Promise<void> {
    this.checkRunning();
    this.#child.kill("SIGTERM");
    await waitFor(`${this.name} to exit`, () => {
      if (!this.hasExited) throw new Error("it's still running");
    });
    if (this.#exit !== 0) throw new Error(`${this.name} didn't shut down cleanly (${this.#exit})`);
  }

  async kill(): Promise<void> {
    this.checkRunning();
    const exited = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await exited;
  }

  /** Returns the latest distinct warnings and errors, along with any output that isn't a log. */
  describeProblems(): string {
    const lines = this.#log.split("\n").filter((line) => !/"level":"(debug|info)"|^$/.test(line));
    const distinct = new Set(lines.map((line) => /"text":"(.*?[^\\])"/.exec(line)?.[1] ?? line));
    const quoted = [...distinct].slice(-maxQuotedLines);
    return [`${this.name} logged ${lines.length} lines of warnings and errors`, ...quoted].join(
      "\n  ",
    );
  }
}
