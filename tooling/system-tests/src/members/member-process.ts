// Lets a test control a cluster member running in a child process. See parent.ts for the child's
// side.

import { type ChildProcess, fork } from "node:child_process";
import { until } from "@quorate/demo/wait";
import { cleanUp } from "@quorate/testkit/clean-up";
import type { AnyMethods, Message, Reply } from "./parent.ts";

type Launch<Settings> = {
  readonly id: string;
  readonly program: URL;
  /** Passed to the program as its only argument, encoded as JSON. */
  readonly settings: Settings;
  /** Extra command-line flags for Node.js. */
  readonly flags?: readonly string[];
  /** Environment variables to set in addition to those inherited from the test process. */
  readonly variables?: NodeJS.ProcessEnv;
};

/**
 * The timeout for every wait. It's generous because an overloaded host can be many times slower.
 */
export const PATIENCE_MS = 240_000;

const ended = { code: "ended", message: "the process has exited", outcome: "unknown" } as const;

export class MemberProcess<Settings, Methods extends AnyMethods> {
  readonly id: string;
  readonly settings: Settings;
  /** The events that the program has reported, interleaved with its output. */
  readonly events: { readonly name: string; readonly text: string }[] = [];
  /** The exit code or terminating signal, or undefined while the process is running. */
  exit: number | string | undefined;
  /** False once the test has started stopping the process, after which an exit isn't a crash. */
  isWanted = true;
  isPaused = false;
  readonly #child: ChildProcess;
  readonly #exited = Promise.withResolvers<void>();
  readonly #waiting = new Map<number, (reply: Reply<unknown>) => void>();
  #lastNumber = 0;

  constructor({ id, program, settings, flags = [], variables }: Launch<Settings>) {
    const execArgv = [...flags];
    const env = { ...process.env, ...variables };
    // Use advanced serialization, because JSON would drop a reply's `value` if it's undefined.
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

  /** True if the process exited without the test asking it to. */
  get hasDied(): boolean {
    return this.hasReported(/^crashed/);
  }

  /** The process's combined stdout and stderr. */
  get output(): string {
    return this.textsOf("output").join("");
  }

  /**
   * A description of the failure if the node failed or its process crashed, otherwise undefined.
   */
  get failure(): string | undefined {
    if (!this.events.some(({ name }) => name === "failed" || name === "crashed")) return undefined;
    return `member "${this.id}" stopped unexpectedly:\n${this.lastEvents}`;
  }

  get lastEvents(): string {
    const lines = this.events.slice(-12).map(({ name, text }) => `  ${name} ${text}`);
    return lines.join("\n");
  }

  /**
   * Calls a method in the child process. Errors are returned in the reply, so this never rejects.
   */
  async ask<Name extends keyof Methods & string>(
    method: Name,
    ...args: Parameters<Methods[Name]>
  ): Promise<Reply<Awaited<ReturnType<Methods[Name]>>>> {
    if (!this.isRunning) return { failure: ended };
    this.#lastNumber += 1;
    const number = this.#lastNumber;
    const { promise, resolve } = Promise.withResolvers<Reply<unknown>>();
    this.#waiting.set(number, resolve);
    // Ignore send errors. They only happen when the process is exiting, which settles the reply
    // anyway.
    this.#child.send({ number, method, args }, () => {});
    const reply = await promise;
    this.#waiting.delete(number);
    // The cast is safe because the child replies with this method's return value.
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
    const error = new Error(`\`${method}\` failed on "${this.id}": ${failure.message}\n${context}`);
    const code = failure.reason === undefined ? failure.code : `${failure.code}/${failure.reason}`;
    throw Object.assign(error, { code, outcome: failure.outcome });
  }

  /** Returns the text of every event with the given name. */
  textsOf(name: string): readonly string[] {
    return this.events.filter((event) => event.name === name).map(({ text }) => text);
  }

  /**
   * Returns true if `pattern` matches an event, formatted as `NAME TEXT`. The first `after` events
   * are skipped.
   */
  hasReported(pattern: RegExp, after = 0): boolean {
    return this.events.slice(after).some(({ name, text }) => pattern.test(`${name} ${text}`));
  }

  /** Waits until `hasReported` returns true. */
  async reported(pattern: RegExp, after = 0): Promise<void> {
    await until({ what: `"${this.id}" to report ${pattern}`, withinMs: PATIENCE_MS }, () => {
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
