// Starts `instance.ts` in a child process, collects its reports, and stops it.

import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import type { Report, Settings, Status } from "./instance.ts";

/**
 * The timeout of every wait. A step usually takes a few seconds, but much longer on a loaded
 * machine.
 */
export const PATIENCE_MS = 120_000;

type ReportOf<Type> = Extract<Report, { type: Type }>;

export class InstanceProcess {
  /** The IP address. */
  readonly host: string;
  readonly settings: Settings;
  /** Standard output and standard error. */
  output = "";
  /** False once `stop` or `kill` was called. */
  isWanted = true;
  readonly #child: ChildProcess;
  readonly #reports: Report[] = [];
  #exit: number | string | undefined;

  constructor(place: { readonly host: string; readonly dnsServer: string }, settings: Settings) {
    this.host = place.host;
    this.settings = settings;
    const args = [place.dnsServer, JSON.stringify(settings)];
    this.#child = fork(join(import.meta.dirname, "instance.ts"), args, {
      execArgv: ["--conditions=quorate-source"],
      serialization: "advanced",
      silent: true,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on("data", (chunk: Buffer) => {
        this.output += chunk.toString();
      });
    }
    this.#child.on("message", (report: Report) => this.#reports.push(report));
    this.#child.on("close", (code, signal) => {
      this.#exit = code ?? String(signal);
    });
  }

  /** The node id; undefined until the node has started. */
  get id(): string | undefined {
    return this.reported("started")[0]?.id;
  }

  reported<Type extends Report["type"]>(type: Type): readonly ReportOf<Type>[] {
    return this.#reports.filter((report): report is ReportOf<Type> => report.type === type);
  }

  /** Waits for the readiness probe. */
  async ready(): Promise<void> {
    await this.#waitFor("ready", 0);
  }

  /** Waits for the next report of this type. */
  next<Type extends Report["type"]>(type: Type): Promise<ReportOf<Type>> {
    return this.#waitFor(type, this.reported(type).length);
  }

  async status(): Promise<Status> {
    return (await this.#ask("status")).status;
  }

  /** Returns the value of the counter after each call, by the key of the call. */
  async counts(): Promise<Readonly<Record<string, number>>> {
    return (await this.#ask("counts")).counts;
  }

  /** Sends SIGTERM. Rejects unless the process then ends by itself, with the exit code 0. */
  async stop(): Promise<void> {
    const exit = await this.#end("SIGTERM");
    if (exit !== 0) throw new Error(`${this.host} has ended with ${exit} after SIGTERM`);
  }

  async kill(): Promise<void> {
    await this.#end("SIGKILL");
  }

  #end(signal: NodeJS.Signals): Promise<number | string> {
    this.isWanted = false;
    this.#child.kill(signal);
    return until({ what: `the end of ${this.host}`, withinMs: PATIENCE_MS }, () => this.#exit);
  }

  async #ask<Type extends "status" | "counts">(request: Type): Promise<ReportOf<Type>> {
    await this.#waitFor("started", 0);
    // If the process has ended, `next` reports that.
    this.#child.send(request, () => {});
    return this.next(request);
  }

  #waitFor<Type extends Report["type"]>(type: Type, position: number): Promise<ReportOf<Type>> {
    return until({ what: `the report "${type}" of ${this.host}`, withinMs: PATIENCE_MS }, () => {
      const [failure] = this.reported("failed");
      if (failure !== undefined) throw new Error(`${this.host} has failed: ${failure.error}`);
      if (this.#exit !== undefined) throw new Error(`${this.host} has ended with ${this.#exit}`);
      return this.reported(type)[position];
    });
  }
}
