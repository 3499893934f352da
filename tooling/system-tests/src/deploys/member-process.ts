// Starts `member.ts` in a child process, and calls its operations.

import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import type { Operations, Reply, Setup } from "./member.ts";

export class MemberProcess {
  readonly setup: Setup;
  /** True if the process has ended without `stop` or `kill`. */
  hasDied = false;
  isRunning = true;
  readonly #child: ChildProcess;
  readonly #exited = Promise.withResolvers<void>();
  readonly #waiting = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;
  #output = "";

  constructor(setup: Setup, flags: readonly string[]) {
    this.setup = setup;
    this.#child = fork(join(import.meta.dirname, "member.ts"), [JSON.stringify(setup)], {
      execArgv: ["--conditions=quorate-source", ...flags],
      serialization: "advanced",
      stdio: ["ignore", "ignore", "pipe", "ipc"],
    });
    this.#child.stderr?.on("data", (chunk: Buffer) => {
      this.#output += chunk.toString();
    });
    this.#child.on("message", (reply: Reply) => this.#onReply(reply));
    this.#child.on("close", () => this.#onExit());
  }

  /** The standard error of the process. */
  get output(): string {
    return this.#output;
  }

  /** Runs an operation in the member. Rejects with its error, or if the process ends. */
  ask<Name extends keyof Operations>(
    name: Name,
    ...args: Parameters<Operations[Name]>
  ): Promise<Awaited<ReturnType<Operations[Name]>>> {
    const reply = Promise.withResolvers<unknown>();
    this.#lastId += 1;
    this.#waiting.set(this.#lastId, reply);
    this.#child.send({ id: this.#lastId, name, args }, (error) => {
      if (error !== null) reply.reject(this.#ended());
    });
    // The reply is the result of that operation.
    return reply.promise as Promise<Awaited<ReturnType<Operations[Name]>>>;
  }

  /** Closes the node and then ends the process, as a graceful deploy does. */
  async stop(): Promise<void> {
    this.isRunning = false;
    await this.ask("close");
    await this.kill();
  }

  async kill(): Promise<void> {
    this.isRunning = false;
    this.#child.kill("SIGKILL");
    await this.#exited.promise;
  }

  #onReply({ id, value, error }: Reply): void {
    const reply = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === undefined) reply?.resolve(value);
    else reply?.reject(Object.assign(new Error(), error));
  }

  #onExit(): void {
    this.hasDied = this.isRunning;
    this.isRunning = false;
    for (const reply of this.#waiting.values()) reply.reject(this.#ended());
    this.#exited.resolve();
  }

  #ended(): Error {
    return new Error(`the process of ${this.setup.id} has ended:\n${this.#output}`);
  }
}
