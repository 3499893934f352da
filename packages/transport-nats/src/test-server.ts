// A real broker for tests and demos: a nats-server process on a free loopback port. Tests can kill,
// pause and restart it. It ends with this process, even if this process is killed.

import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** How to start a broker. */
export type NatsServerOptions = {
  /**
   * The contents of a configuration file, such as `max_payload: 65536`. The port is set separately.
   */
  readonly config?: string;
};

const readyWithinMs = 20_000;
/**
 * The broker's port is below the range of ephemeral ports. A client that dials an ephemeral port
 * while the broker is down may connect to itself.
 * It is also below the ports that Quorate's tests and demo choose for nodes, which could otherwise
 * take it while the broker restarts.
 */
const lowestPort = 10_000;
const highestPort = 14_999;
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
   * Starts the program that the environment variable `NATS_SERVER` names, or else `nats-server`
   * from the `PATH`. Resolves when it accepts connections; rejects with
   * `QUORATE_BROKER_FAILED/notStarted` if it cannot be started.
   */
  static async start(options: NatsServerOptions = {}): Promise<NatsServer> {
    checkArgument(schema.object({ config: schema.optional(schema.string) }), "options", options);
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

  /** Replaces the configuration. It takes effect at the next `restart`. */
  async configure(config: string): Promise<void> {
    await writeFile(join(this.#directory, "nats.conf"), `${config}\n`);
  }

  /** Sends a signal, by default SIGKILL, and resolves when the process has ended. */
  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "close");
    child.kill(signal);
    await ended;
  }

  /** Starts the broker again at the same address. Resolves when it accepts connections. */
  async restart(): Promise<void> {
    await this.kill();
    await this.#run();
  }

  /** Freezes the broker with SIGSTOP. Its connections stay open, but it does not respond. */
  async pause(): Promise<void> {
    this.#child?.kill("SIGSTOP");
    while (await hasRunningThread(this.#child?.pid)) {
      await new Promise((next) => setTimeout(next, 1));
    }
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

/**
 * The guard kills the child if its input ends without a line, which means that the parent has died.
 */
const guardScript = 'read -r line || kill -KILL "$1"';

const living = new Set<ChildProcess>();

/** Kills the children when this process exits normally. This works even without a shell. */
function killLiving(): void {
  for (const child of living) child.kill("SIGKILL");
}

/**
 * Kills a child process when this process ends, even by SIGKILL. Call it right after `spawn`.
 *
 * A small shell, the guard, reads from a pipe of this process. When the system closes that pipe,
 * the guard kills the child.
 */
export function killWithParent(child: ChildProcess): void {
  checkArgument(schema.port("a child process", "kill"), "child", child);
  if (child.pid === undefined) return;
  if (living.size === 0) process.on("exit", killLiving);
  living.add(child);
  // The guard is detached, so that Ctrl-C at the terminal does not end it.
  const guard = spawn("sh", ["-c", guardScript, "guard", String(child.pid)], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  guard.once("error", () => {});
  guard.stdin.on("error", () => {});
  child.once("exit", () => {
    living.delete(child);
    if (living.size === 0) process.off("exit", killLiving);
    // Dismiss the guard, because another process may now get the child's process id.
    guard.stdin.end("\n");
  });
}

const outputHint = "The last lines of its output are above.";
const installHint =
  "Install nats-server (Debian and Ubuntu: apt-get install nats-server; " +
  "macOS: brew install nats-server), or set NATS_SERVER to the path of its program.";

function notStarted(message: string, hint: string, cause?: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_BROKER_FAILED",
    reason: "notStarted",
    message,
    hint,
    cause,
  });
}

/**
 * Returns true if a thread has not stopped yet. On a busy machine, threads continue for a while
 * after SIGSTOP. Always false outside Linux.
 */
async function hasRunningThread(pid: number | undefined): Promise<boolean> {
  const threads = await readdir(`/proc/${pid}/task`).catch(() => []);
  const states = threads.map((id) =>
    readFile(`/proc/${pid}/task/${id}/status`, "utf8").catch(() => ""),
  );
  return (await Promise.all(states)).some((status) => /^State:\s[RSD]/m.test(status));
}
