// The test's side of one process of member.ts.

import { type ChildProcess, fork } from "node:child_process";
import { until } from "@quorate/demo/wait";
import { cleanUp } from "@quorate/testkit/clean-up";
import type { Message, Methods, Reply, Settings } from "./member.ts";

type Argument<Name extends keyof Methods> = Parameters<Methods[Name]>;
type Result<Name extends keyof Methods> = Awaited<ReturnType<Methods[Name]>>;

/** The deadline of every condition. It is long, because a busy machine is many times slower. */
export const PATIENCE_MS = 240_000;

const ended = { code: "ended", message: "the process has ended", outcome: "unknown" } as const;

export class MemberProcess {
  readonly id: string;
  /** The events of the node, those of member.ts, and the output of the process. */
  readonly events: { readonly name: string; readonly text: string }[] = [];
  isRunning = true;
  isPaused = false;
  readonly #child: ChildProcess;
  readonly #exited = Promise.withResolvers<void>();
  readonly #waiting = new Map<number, (reply: Reply<unknown>) => void>();
  #lastNumber = 0;
  #isKilled = false;

  constructor(settings: Settings) {
    const program = new URL("member.ts", import.meta.url);
    const execArgv = ["--conditions=quorate-source"];
    // JSON would drop a `value` that is undefined.
    const options = { execArgv, silent: true, serialization: "advanced" } as const;
    const child = fork(program, [JSON.stringify(settings)], options);
    const killer = cleanUp(() => child.kill("SIGKILL"));
    this.id = settings.id;
    this.#child = child;
    child.stdout?.resume();
    child.stderr?.on("data", (text) => this.events.push({ name: "output", text: String(text) }));
    child.on("message", (message: Message) => {
      if (message.type === "event") this.events.push(message);
      else this.#waiting.get(message.number)?.(message.reply);
    });
    child.once("close", (code, signal) => {
      killer[Symbol.dispose]();
      this.isRunning = false;
      if (!this.#isKilled) this.events.push({ name: "crashed", text: String(signal ?? code) });
      for (const resolve of this.#waiting.values()) resolve({ failure: ended });
      this.#exited.resolve();
    });
  }

  /** Describes the failure of the node or of its process, if there was one. */
  get failure(): string | undefined {
    if (!this.events.some(({ name }) => name === "failed" || name === "crashed")) return undefined;
    return `${this.id} has stopped by itself:\n${this.lastEvents}`;
  }

  get lastEvents(): string {
    const lines = this.events.slice(-12).map(({ name, text }) => `  ${name} ${text}`);
    return lines.join("\n");
  }

  /** Sends a request. Never rejects. */
  async ask<Name extends keyof Methods>(
    method: Name,
    ...[argument]: Argument<Name>
  ): Promise<Reply<Result<Name>>> {
    if (!this.isRunning) return { failure: ended };
    this.#lastNumber += 1;
    const number = this.#lastNumber;
    const { promise, resolve } = Promise.withResolvers<Reply<unknown>>();
    this.#waiting.set(number, resolve);
    // The send fails only if the process is ending, which also ends the wait.
    this.#child.send({ number, method, argument }, () => {});
    const reply = await promise;
    this.#waiting.delete(number);
    // member.ts replies with the result of this method.
    return reply as Reply<Result<Name>>;
  }

  /** Like `ask`, but rejects if the request fails. */
  async call<Name extends keyof Methods>(
    method: Name,
    ...argument: Argument<Name>
  ): Promise<Result<Name>> {
    const reply = await this.ask(method, ...argument);
    if ("value" in reply) return reply.value;
    throw new Error(`${method} on ${this.id}: ${reply.failure.message}\n${this.lastEvents}`);
  }

  /** True if an event after the first `after` events matches `NAME TEXT`. */
  hasReported(pattern: RegExp, after = 0): boolean {
    return this.events.slice(after).some(({ name, text }) => pattern.test(`${name} ${text}`));
  }

  /** Resolves when `hasReported` is true. */
  async reported(pattern: RegExp, after = 0): Promise<void> {
    await until({ what: `${this.id} to report ${pattern}`, withinMs: PATIENCE_MS }, () => {
      if (this.failure !== undefined) throw new Error(this.failure);
      return this.hasReported(pattern, after) || undefined;
    });
  }

  pause(): void {
    this.#child.kill("SIGSTOP");
    this.isPaused = true;
  }

  resume(): void {
    this.#child.kill("SIGCONT");
    this.isPaused = false;
  }

  kill(): Promise<void> {
    this.#isKilled = true;
    this.#child.kill("SIGKILL");
    return this.#exited.promise;
  }
}
