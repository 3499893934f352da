// Keeps h2load's connections open between samples, by pausing it instead of restarting it.
//
// Node.js only accepts one connection per turn of its event loop, so with 256 new connections a
// short sample would mostly measure the ramp-up.
import { type ChildProcess, spawn } from "node:child_process";
import { createReadStream, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { cleanUp, temporaryFolder } from "@quorate/testkit/clean-up";
import type { Program } from "@quorate/testkit/programs";
import { foreignProgram } from "./foreign-programs.ts";
import { type Load, loadOf } from "./load.ts";
import {
  concurrencyFlags,
  DEADLINE_MS,
  type HttpRequest,
  LOG_FILE,
  type LoggedRequest,
  parseLog,
  type Plan,
  prepareArguments,
} from "./native-load.ts";
import { cpuMs } from "./processes.ts";

/** h2load needs a request count or a duration, so give it a count that it will never reach. */
const ENDLESS = "--requests=1000000000";
const POLL_MS = 20;

/** Runs the samples of one benchmark, which must all use the same request and concurrency. */
export class KeptConnections implements AsyncDisposable {
  #generator: PausableH2load | undefined;

  /** Sends `request` repeatedly. Only reconnects if its URL has changed, as after an election. */
  async run(request: HttpRequest, plan: Plan): Promise<Load> {
    if (this.#generator?.url !== request.url) {
      await this.#generator?.close();
      this.#generator = new PausableH2load(await foreignProgram("h2load"), request, plan);
    }
    return this.#generator.run(plan.forMs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#generator?.close();
  }
}

/**
 * Summarizes the requests that were sent at or after `resumedAtMs`. Earlier ones belong to the
 * previous sample, and their latency may include the pause. The sample ends with the last logged
 * response rather than with the next pause, because h2load buffers its log.
 */
export function loadSince(resumedAtMs: number, logged: readonly LoggedRequest[]): Load {
  const requests = logged.filter(({ sentAtMs }) => sentAtMs >= resumedAtMs);
  const last = requests.at(-1);
  const endedAtMs = last === undefined ? resumedAtMs : last.sentAtMs + last.latencyMs;
  const latenciesMs = requests.map(({ latencyMs }) => latencyMs);
  const failed = requests.filter(({ hasFailed }) => hasFailed).length;
  return { ...loadOf(latenciesMs, endedAtMs - resumedAtMs), failed };
}

class PausableH2load {
  readonly #request: HttpRequest;
  readonly #folder = temporaryFolder("h2load");
  readonly #logPath = join(this.#folder.path, LOG_FILE);
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  readonly #killer = cleanUp(() => this.#child.kill("SIGKILL"));
  #readBytes = 0;
  #errorOutput = "";

  constructor({ path, env }: Program, request: HttpRequest, plan: Plan) {
    this.#request = request;
    const cwd = this.#folder.path;
    // Create the log, so that it can be read before h2load has opened it.
    writeFileSync(this.#logPath, "");
    const args = [ENDLESS, ...concurrencyFlags(plan), ...prepareArguments(request, cwd)];
    const child = spawn(path, args, { cwd, env, stdio: ["ignore", "ignore", "pipe"] });
    const note = (output: Buffer | Error) => {
      this.#errorOutput = (this.#errorOutput + String(output)).slice(-2000);
    };
    child.on("error", note).stderr.on("data", note);
    this.#child = child;
    this.#closed = new Promise((resolve) => child.once("close", resolve));
  }

  get url(): string {
    return this.#request.url;
  }

  /** Resumes the load for `forMs`, or for as long as it takes to log a response. */
  async run(forMs: number): Promise<Load> {
    const cpuBeforeMs = this.#cpuMs();
    // h2load's log uses the wall clock.
    const resumedAtMs = Date.now();
    let logged: readonly LoggedRequest[] = [];
    for (let waitMs = forMs; ; waitMs = POLL_MS) {
      this.#child.kill("SIGCONT");
      await delay(waitMs);
      this.#child.kill("SIGSTOP");
      if (this.#child.exitCode !== null || this.#child.signalCode !== null) {
        throw new Error(`h2load lost its connections to ${this.url}:\n${this.#errorOutput}`);
      }
      logged = logged.concat(await this.#readNewLines());
      const load = loadSince(resumedAtMs, logged);
      if (load.completed > 0) return { ...load, generatorCpuMs: this.#cpuMs() - cpuBeforeMs };
      if (Date.now() - resumedAtMs > DEADLINE_MS) throw new Error(`no response from ${this.url}`);
    }
  }

  async close(): Promise<void> {
    this.#killer[Symbol.dispose]();
    await this.#closed;
    this.#folder[Symbol.dispose]();
  }

  async #readNewLines(): Promise<readonly LoggedRequest[]> {
    const added = await text(createReadStream(this.#logPath, { start: this.#readBytes }));
    // The log is ASCII, and may end in the middle of a line.
    this.#readBytes += added.lastIndexOf("\n") + 1;
    return parseLog(added, this.#request);
  }

  #cpuMs(): number {
    const { pid } = this.#child;
    return pid === undefined ? Number.NaN : cpuMs([pid]);
  }
}
