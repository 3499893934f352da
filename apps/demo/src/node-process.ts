// Wraps a single node process. The node is started from a config file, is considered ready once it
// logs `ready`, and is killed when the parent process exits.

import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import type { FaultCounts } from "@quorate/memory";
import { killWithParent } from "@quorate/transport-nats/test-server";
import type { NetworkOrder } from "./network.ts";

/** The executable and arguments used to start a node. `start --config FILE` is appended to them. */
export type ServerCommand = readonly [program: string, ...args: readonly string[]];

type ExitStatus = { readonly code: number | null; readonly signal: NodeJS.Signals | null };

/** How many lines of output to keep for error messages. */
const keptLines = 30;

/** A node's process, which may be running or may have exited. */
export class NodeProcess {
  readonly id: string;
  /** Resolves once the node is accepting requests. Rejects if the process exits first. */
  readonly ready: Promise<void>;
  readonly exited: Promise<ExitStatus>;
  /** How many network faults the node had injected when it last responded to `tell`. */
  faultCounts: FaultCounts | undefined;
  running = true;
  paused = false;
  readonly #child: ChildProcess;
  readonly #lines: string[] = [];
  /** Callbacks for pending `tell` calls. A queue is enough because the node responds in order. */
  readonly #awaiting: ((counts: FaultCounts) => void)[] = [];

  constructor(
    id: string,
    [program, ...args]: ServerCommand,
    configFile: string,
    variables: NodeJS.ProcessEnv = {},
  ) {
    // Filter out environment variables meant for a real node, such as QUORATE_DATA, because they
    // would override the demo's config file.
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
    // Not every caller awaits `ready`, and an unhandled rejection would crash this process.
    this.ready.catch(() => {});
    const onEnd = (status: ExitStatus, cause?: Error): void => {
      this.running = false;
      this.paused = false;
      const message = `node "${id}" exited (${describeExit(status)}) before it was ready.\n${this.output}`;
      const hint = "See the node's output above.";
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

  /** The process's most recent output. */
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
   * Tells a demo node which network faults to inject. Resolves with the node's fault counts, or
   * with undefined if the process exits first.
   */
  tell(request: NetworkOrder): Promise<FaultCounts | undefined> {
    const { promise, resolve } = Promise.withResolvers<FaultCounts | undefined>();
    this.#awaiting.push(resolve);
    // Sending fails if the process is exiting. It's safe to ignore that error because `exited` will
    // resolve shortly.
    if (this.running) this.#child.send(request, () => {});
    return Promise.race([promise, this.exited.then(() => undefined)]);
  }
}

/** Describes the signal or exit code that a process exited with. */
export function describeExit({ code, signal }: ExitStatus): string {
  return signal === null ? `exit code ${code ?? "unknown"}` : signal;
}

/** Returns true if a structured log line reports that the node is ready to serve requests. */
export function isReadyLine(line: string): boolean {
  try {
    return JSON.parse(line)?.msg === "ready";
  } catch {
    return false;
  }
}
