// A real process with the preload, which a test controls step by step.

import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { cleanUp } from "@quorate/testkit/clean-up";
import { onTestFinished } from "vitest";
import type { Scope } from "./obey.ts";

export class Program {
  /** Standard error so far. */
  log = "";
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  /** The process is killed when the test ends. */
  constructor(cwd: string, variables: NodeJS.ProcessEnv) {
    const env = { ...process.env, ...variables };
    this.#child = fork(new URL("obey.ts", import.meta.url), {
      cwd,
      env,
      execArgv: [],
      silent: true,
    });
    this.#child.stderr?.on("data", (text) => (this.log += text));
    this.#closed = once(this.#child, "close");
    cleanUp(() => this.#child.kill("SIGKILL"));
    onTestFinished(() => this.kill());
  }

  /** Resolves with the exit code, or with the name of the signal. */
  get ended(): Promise<number | string | null> {
    return this.#closed.then(() => this.#child.exitCode ?? this.#child.signalCode);
  }

  get pid(): number {
    return Number(this.#child.pid);
  }

  /** Runs the source of `step` in the process, so `step` cannot use variables of the test. */
  async run<Args extends unknown[]>(
    step: (scope: Scope, ...args: Args) => unknown,
    ...args: Args
  ): Promise<unknown> {
    this.#child.send({ source: `(${String(step)})`, args });
    const { result, failure } = await Promise.race([
      once(this.#child, "message").then(([response]) => response),
      this.#closed.then(() => ({ failure: { message: "the process has ended" } })),
    ]);
    if (failure === undefined) return result;
    throw Object.assign(new Error(failure.message, { cause: this.log }), failure);
  }

  async open(): Promise<this> {
    await this.run(({ db }) => db.open);
    return this;
  }

  async exec(script: string): Promise<this> {
    await this.run(({ db }, sql) => void db.exec(sql), script);
    return this;
  }

  /** Returns the first column of each row. */
  values(query: string): Promise<unknown> {
    return this.run(({ db }, sql) => db.prepare(sql).pluck().all(), query);
  }

  findsFile(): Promise<unknown> {
    return this.run(() => process.getBuiltinModule("node:fs").existsSync("shop.db"));
  }

  async exit(): Promise<void> {
    await Promise.allSettled([this.run(() => process.exit()), this.#closed]);
  }

  /** Sends a signal, and resolves like `ended`. */
  async stop(signal: NodeJS.Signals): Promise<unknown> {
    this.#child.kill(signal);
    return this.ended;
  }

  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#closed;
  }
}
