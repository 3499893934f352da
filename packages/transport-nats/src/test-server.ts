// A real broker for tests and demos: a nats-server process on a free loopback port that can be killed, stopped in its
// tracks and started again at the same address, and that never outlives this process, even if that is killed.

import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";

/** How to start a broker. */
export type NatsServerOptions = {
  /** Text of a configuration file, such as `max_payload: 65536`; the port is set besides it. */
  readonly config?: string;
};

const readyWithinMs = 20_000;
/**
 * Below the range from which systems take the local ports of outgoing connections: a client that dials a port of that
 * range while the broker is away may be connected to itself.
 */
const lowestPort = 15_000;
const highestPort = 31_999;
/** Lines of output that are kept to explain a failure. */
const keptLines = 20;

/** A broker that this process started. `await using` ends it. */
export class NatsServer {
  readonly #directory: string;
  #port = 0;
  #child: ChildProcess | undefined;

  private constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Starts the program that the environment variable `NATS_SERVER` names, or else `nats-server` from the `PATH`. Resolves when it
   * accepts connections; rejects with `QUORATE_BROKER_MISSING` if it cannot be started.
   */
  static async start(options: NatsServerOptions = {}): Promise<NatsServer> {
    checkArgument(shape.object({ config: shape.optional(shape.string) }), "options", options);
    const server = new NatsServer(await mkdtemp(join(tmpdir(), "quorate-nats-")));
    try {
      await server.configure(options.config ?? "");
      await server.#startOnFreePort();
      return server;
    } catch (error) {
      await server.close();
      throw error;
    }
  }

  get port(): number {
    return this.#port;
  }

  get url(): string {
    return `nats://127.0.0.1:${this.#port}`;
  }

  /** Replaces the configuration; it counts from the next start on. */
  async configure(config: string): Promise<void> {
    await writeFile(join(this.#directory, "nats.conf"), `${config}\n`);
  }

  /** Ends the process with SIGKILL, or as given, and resolves when it has ended. */
  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "close");
    child.kill(signal);
    await ended;
  }

  /** Starts it again at the same address; resolves when it accepts connections. */
  async restart(): Promise<void> {
    await this.kill();
    await this.#run();
  }

  /** Stops it in the middle of whatever it does: connections stay open, nothing moves. */
  async pause(): Promise<void> {
    this.#child?.kill("SIGSTOP");
    while (await hasRunningThread(this.#child?.pid))
      await new Promise((next) => setTimeout(next, 1));
  }

  resume(): void {
    this.#child?.kill("SIGCONT");
  }

  /** Ends the process and removes its files. Idempotent. */
  async close(): Promise<void> {
    await this.kill();
    await rm(this.#directory, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #startOnFreePort(): Promise<void> {
    for (let tries = 1; ; tries += 1) {
      this.#port = randomInt(lowestPort, highestPort + 1);
      try {
        return await this.#run();
      } catch (error) {
        const isTaken = error instanceof Error && error.message.includes("address already in use");
        if (!isTaken || tries >= 50) throw error;
      }
    }
  }

  async #run(): Promise<void> {
    const args = [
      "-c",
      join(this.#directory, "nats.conf"),
      "-a",
      "127.0.0.1",
      "-p",
      String(this.#port),
    ];
    const { NATS_SERVER: named = "", PATH = "" } = process.env;
    const program = named === "" ? "nats-server" : named;
    // Debian installs it in a folder that only the administrator has in the PATH.
    const env = { ...process.env, PATH: [PATH, "/usr/sbin"].join(delimiter) };
    const child = spawn(program, args, { stdio: ["ignore", "ignore", "pipe"], env });
    this.#child = child;
    killWithParent(child);
    const lines: string[] = [];
    const ready = Promise.withResolvers<void>();
    const fail = (problem: string) =>
      ready.reject(notStarted(`${problem}\n${lines.join("\n")}`, outputHint));
    const timer = setTimeout(
      () => fail(`nats-server was not ready within ${readyWithinMs} ms.`),
      readyWithinMs,
    );
    child.once("error", (error) =>
      ready.reject(
        notStarted(
          `The program ${program} cannot be started: ${error.message}.`,
          installHint,
          error,
        ),
      ),
    );
    child.once("close", (code, signal) =>
      fail(`nats-server ended with ${signal ?? `exit code ${code}`}.`),
    );
    createInterface({ input: child.stderr }).on("line", (line) => {
      lines.push(line);
      if (lines.length > keptLines) lines.shift();
      if (line.includes("Server is ready")) ready.resolve();
    });
    await ready.promise.finally(() => clearTimeout(timer));
  }
}

/** A line calls the guard off; the end of its input without one means that the parent is gone. */
const guardScript = 'read -r line || kill -KILL "$1"';

const living = new Set<ChildProcess>();

/** An orderly end of this process kills the children at once, even if there is no shell. */
function killLiving(): void {
  for (const child of living) child.kill("SIGKILL");
}

/**
 * Kills a child that was just started when this process ends, also after SIGKILL: the system then closes a pipe, and a small
 * shell that reads from it kills the child.
 */
export function killWithParent(child: ChildProcess): void {
  checkArgument(shape.port("a child process", "kill"), "child", child);
  if (child.pid === undefined) return;
  if (living.size === 0) process.on("exit", killLiving);
  living.add(child);
  // In a session of its own: a Ctrl-C at the terminal is not for the guard.
  const guard = spawn("sh", ["-c", guardScript, "guard", String(child.pid)], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  guard.once("error", () => {});
  guard.stdin.on("error", () => {});
  child.once("exit", () => {
    living.delete(child);
    if (living.size === 0) process.off("exit", killLiving);
    // From now on another process may get the number.
    guard.stdin.end("\n");
  });
}

const outputHint = "The last lines of its output are above.";
const installHint =
  "Install nats-server (Debian and Ubuntu: apt-get install nats-server; macOS: brew install nats-server), or set NATS_SERVER to the path of its program.";

function notStarted(message: string, hint: string, cause?: unknown): QuorateError {
  return new QuorateError({ code: "QUORATE_BROKER_MISSING", message, hint, cause });
}

/** On a busy machine, threads continue for a while after SIGSTOP. Always false on other systems than Linux. */
async function hasRunningThread(pid: number | undefined): Promise<boolean> {
  const threads = await readdir(`/proc/${pid}/task`).catch(() => []);
  const states = threads.map((id) =>
    readFile(`/proc/${pid}/task/${id}/status`, "utf8").catch(() => ""),
  );
  return (await Promise.all(states)).some((status) => /^State:\s[RSD]/m.test(status));
}
