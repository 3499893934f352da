// The test's side of a member that runs in a child process. parent.ts is the other side.

import { type ChildProcess, fork } from "node:child_process";
import { until } from "@quorate/demo/wait";
import { cleanUp } from "@quorate/testkit/clean-up";
import type { AnyMethods, Message, Reply } from "./parent.ts";

type Launch<Settings> = {
  readonly id: string;
  readonly program: URL;
  /** The program receives them as JSON, in its only argument. */
  readonly settings: Settings;
  /** Flags of Node. */
  readonly flags?: readonly string[];
  /** They are added to the environment of the test. */
  readonly variables?: NodeJS.ProcessEnv;
};

/** The deadline of every condition. It is long, because a busy machine is many times slower. */
export const PATIENCE_MS = 240_000;

const ended = { code: "ended", message: "the process has ended", outcome: "unknown" } as const;

export class MemberProcess<Settings, Methods extends AnyMethods> {
  readonly id: string;
  readonly settings: Settings;
  /** The events that the program has reported, and the output of the process. */
  readonly events: { readonly name: string; readonly text: string }[] = [];
  /** The exit code or the signal, once the process has ended. */
  exit: number | string | undefined;
  /** False once the test has begun to end the process. */
  isWanted = true;
  isPaused = false;
  readonly #child: ChildProcess;
  readonly #exited = Promise.withResolvers<void>();
  readonly #waiting = new Map<number, (reply: Reply<unknown>) => void>();
  #lastNumber = 0;

  constructor({ id, program, settings, flags = [], variables }: Launch<Settings>) {
    const execArgv = ["--conditions=quorate-source", ...flags];
    const env = { ...process.env, ...variables };
    // JSON would drop a `value` that is undefined.
    const options = { execArgv, env, silent: true, serialization: "advanced" } as const;
    const child = fork(program, [JSON.stringify(settings)], options);
    const killer = cleanUp(() => child.kill("SIGKILL"));
    this.id = id;
    this.settings = settings;
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on("data", (text) => this.events.push({ name: "output", text: String(text) }));
    }
    child.on("message", (message: Message) => {
      if (message.type === "event") this.events.push(message);
      else this.#waiting.get(message.number)?.(message.reply);
    });
    child.once("close", (code, signal) => {
      killer[Symbol.dispose]();
      this.exit = code ?? String(signal);
      if (this.isWanted) this.events.push({ name: "crashed", text: String(this.exit) });
      for (const resolve of this.#waiting.values()) resolve({ failure: ended });
      this.#exited.resolve();
    });
  }

  get pid(): number {
    return this.#child.pid ?? Number.NaN;
  }

  get isRunning(): boolean {
    return this.exit === undefined;
  }

  /** True if the process has ended while it was wanted. */
  get hasDied(): boolean {
    return this.hasReported(/^crashed/);
  }

  /** Standard output and standard error. */
  get output(): string {
    return this.textsOf("output").join("");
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
  async ask<Name extends keyof Methods & string>(
    method: Name,
    ...args: Parameters<Methods[Name]>
  ): Promise<Reply<Awaited<ReturnType<Methods[Name]>>>> {
    if (!this.isRunning) return { failure: ended };
    this.#lastNumber += 1;
    const number = this.#lastNumber;
    const { promise, resolve } = Promise.withResolvers<Reply<unknown>>();
    this.#waiting.set(number, resolve);
    // The send fails only if the process is ending, which also ends the wait.
    this.#child.send({ number, method, args }, () => {});
    const reply = await promise;
    this.#waiting.delete(number);
    // The program replies with the result of this method.
    return reply as Reply<Awaited<ReturnType<Methods[Name]>>>;
  }

  /** Like `ask`, but rejects if the request fails. */
  async call<Name extends keyof Methods & string>(
    method: Name,
    ...args: Parameters<Methods[Name]>
  ): Promise<Awaited<ReturnType<Methods[Name]>>> {
    const reply = await this.ask(method, ...args);
    if ("value" in reply) return reply.value;
    const { failure } = reply;
    const context = this.isRunning ? this.lastEvents : `${this.output}\n${this.lastEvents}`;
    const error = new Error(`${method} on ${this.id}: ${failure.message}\n${context}`);
    const code = failure.reason === undefined ? failure.code : `${failure.code}/${failure.reason}`;
    throw Object.assign(error, { code, outcome: failure.outcome });
  }

  /** Returns the texts of all events with this name. */
  textsOf(name: string): readonly string[] {
    return this.events.filter((event) => event.name === name).map(({ text }) => text);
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

  kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    this.isWanted = false;
    this.#child.kill(signal);
    return this.#exited.promise;
  }
}
