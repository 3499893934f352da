// One node process. It starts from a configuration file, counts as ready when it logs `ready`,
// and is killed when this process ends.

import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import type { FaultCounts } from "@quorate/memory";
import { killWithParent } from "@quorate/transport-nats/test-server";
import type { NetworkOrder } from "./network.ts";

/** The program and the arguments that start a node. `start --config FILE` is appended. */
export type ServerCommand = readonly [program: string, ...args: readonly string[]];

type ExitStatus = { readonly code: number | null; readonly signal: NodeJS.Signals | null };

/** Lines of output that are kept to explain a failure. */
const keptLines = 30;

/** A running or ended node process. */
export class NodeProcess {
  readonly id: string;
  /** Resolves when the node accepts requests. Rejects if the process exits first. */
  readonly ready: Promise<void>;
  readonly exited: Promise<ExitStatus>;
  /** The number of injected network faults, as of the node's latest response to `tell`. */
  faultCounts: FaultCounts | undefined;
  running = true;
  paused = false;
  readonly #child: ChildProcess;
  readonly #lines: string[] = [];
  /**
   * The callbacks of the `tell` calls in flight. The node responds in the order of the requests.
   */
  readonly #awaiting: ((counts: FaultCounts) => void)[] = [];

  constructor(
    id: string,
    [program, ...args]: ServerCommand,
    configFile: string,
    variables: NodeJS.ProcessEnv = {},
  ) {
    // Variables meant for a real node, such as QUORATE_DATA, would override the demo's
    // configuration file.
    const inherited = Object.entries(process.env).filter(([key]) => !key.startsWith("QUORATE_"));
    const child = spawn(program, [...args, "start", "--config", configFile], {
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      env: { ...Object.fromEntries(inherited), ...variables },
    });
    killWithParent(child);
    const ready = Promise.withResolvers<void>();
    const exited = Promise.withResolvers<ExitStatus>();
    this.id = id;
    this.#child = child;
    this.ready = ready.promise;
    this.exited = exited.promise;
    // Not every caller awaits `ready`, and an unhandled rejection would end this process.
    this.ready.catch(() => {});
    const onEnd = (status: ExitStatus, cause?: Error): void => {
      this.running = false;
      this.paused = false;
      const message = `${id} ended (${describeExit(status)}) before it was ready.\n${this.output}`;
      const hint = "Its last output is above.";
      ready.reject(
        new QuorateError<string>({ code: "QUORATE_DEMO_NODE_ENDED", message, hint, cause }),
      );
      exited.resolve(status);
    };
    const onLine = (line: string): void => {
      this.#lines.push(line);
      if (this.#lines.length > keptLines) this.#lines.shift();
      if (isReadyLine(line)) ready.resolve();
    };
    child.once("error", (error) => onEnd({ code: null, signal: null }, error));
    child.once("close", (code, signal) => onEnd({ code, signal }));
    child.on("message", (counts: FaultCounts) => {
      this.faultCounts = counts;
      this.#awaiting.shift()?.(counts);
    });
    for (const input of [child.stdout, child.stderr]) {
      if (input !== null) createInterface({ input }).on("line", onLine);
    }
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The last lines that the process printed. */
  get output(): string {
    return this.#lines.join("\n");
  }

  kill(signal: NodeJS.Signals): void {
    if (this.running) this.#child.kill(signal);
  }

  pause(): void {
    this.kill("SIGSTOP");
    this.paused = this.running;
  }

  resume(): void {
    this.kill("SIGCONT");
    this.paused = false;
  }

  /**
   * Sends network faults to a node of the demo. Resolves with its fault counts, or with undefined
   * if the process exits first.
   */
  tell(request: NetworkOrder): Promise<FaultCounts | undefined> {
    const { promise, resolve } = Promise.withResolvers<FaultCounts | undefined>();
    this.#awaiting.push(resolve);
    // The send fails if the process is exiting. The error is ignored, because `exited` resolves
    // soon.
    if (this.running) this.#child.send(request, () => {});
    return Promise.race([promise, this.exited.then(() => undefined)]);
  }
}

/** Returns the signal or the exit code that ended a process. */
export function describeExit({ code, signal }: ExitStatus): string {
  return signal === null ? `exit code ${code ?? "unknown"}` : signal;
}

/** Whether a line of the structured log reports that the node serves requests. */
export function isReadyLine(line: string): boolean {
  try {
    return JSON.parse(line)?.msg === "ready";
  } catch {
    return false;
  }
}
