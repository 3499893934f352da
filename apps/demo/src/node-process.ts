// One server process: started from a configuration file, watched for its `ready` line, signalled, and never left behind.

import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import type { FaultCounts } from "@quorate/memory";
import { killWithParent } from "@quorate/transport-nats/test-server";
import type { NetworkOrder } from "./network.ts";

/** How to start a server: program and arguments before `start --config FILE`. */
export type ServerCommand = readonly [program: string, ...args: readonly string[]];

type ExitStatus = { readonly code: number | null; readonly signal: NodeJS.Signals | null };

/** Lines of output that are kept to explain a failure. */
const keptLines = 30;

/** A running or ended server process. */
export class NodeProcess {
  readonly id: string;
  /** Resolves when the node answers requests; rejects if it ends before. */
  readonly ready: Promise<void>;
  readonly exited: Promise<ExitStatus>;
  /** The faults of its network, as it reported them last. */
  faultCounts: FaultCounts | undefined;
  running = true;
  paused = false;
  readonly #child: ChildProcess;
  readonly #lines: string[] = [];
  /** Answers come in the order of what was asked. */
  readonly #awaiting: ((counts: FaultCounts) => void)[] = [];

  constructor(id: string, [program, ...args]: ServerCommand, configFile: string) {
    const child = spawn(program, [...args, "start", "--config", configFile], {
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      // Variables for a real node, such as QUORATE_DATA, would override the file of the demo.
      env: Object.fromEntries(
        Object.entries(process.env).filter(([key]) => !key.startsWith("QUORATE_")),
      ),
    });
    killWithParent(child);
    const [ready, exited] = [Promise.withResolvers<void>(), Promise.withResolvers<ExitStatus>()];
    this.id = id;
    this.#child = child;
    this.ready = ready.promise;
    this.exited = exited.promise;
    // Without a caller that awaits it, the rejection must not end this process.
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
      if (this.#lines.push(line) > keptLines) this.#lines.shift();
      if (isReadyLine(line)) ready.resolve();
    };
    child.once("error", (error) => onEnd({ code: null, signal: null }, error));
    child.once("close", (code, signal) => onEnd({ code, signal }));
    child.on("message", (counts: FaultCounts) => {
      this.faultCounts = counts;
      this.#awaiting.shift()?.(counts);
    });
    for (const input of [child.stdout, child.stderr])
      if (input !== null) createInterface({ input }).on("line", onLine);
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

  /** Sends a request to a node of the demo. Resolves with its fault counts, or undefined if it ended. */
  tell(request: NetworkOrder): Promise<FaultCounts | undefined> {
    const { promise, resolve } = Promise.withResolvers<FaultCounts | undefined>();
    this.#awaiting.push(resolve);
    // An ending process has no channel; its exit is reported soon.
    if (this.running) this.#child.send(request, () => {});
    return Promise.race([promise, this.exited.then(() => undefined)]);
  }
}

/** How a process ended, in words. */
export function describeExit({ code, signal }: ExitStatus): string {
  return signal === null ? `exit code ${code ?? "unknown"}` : signal;
}

/** Whether a line of the structured log reports that the node answers requests. */
export function isReadyLine(line: string): boolean {
  try {
    return JSON.parse(line)?.msg === "ready";
  } catch {
    return false;
  }
}
