// Runs a real nats-server process on a free loopback port for tests and demos. Tests can kill,
// pause and restart the broker. It always exits along with this process, even if this process is
// killed.

import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** Options for `NatsServer.start`. */
export type NatsServerOptions = {
  /**
   * The contents of the broker's config file, such as `max_payload: 65536`. The port is chosen
   * automatically.
   */
  readonly config?: string;
};

const readyWithinMs = 20_000;
/**
 * Keep the broker's port below the ephemeral range, because a client that dials an ephemeral port
 * while the broker is down can end up connecting to itself. The range is also below the ports that
 * our tests and demo assign to nodes, so that a node can't take the port during a broker restart.
 */
const lowestPort = 10_000;
const highestPort = 14_999;
/** How many lines of the broker's output to include in startup errors. */
const keptLines = 20;

/** A broker running as a child process. Declare it with `await using` to stop it automatically. */
export class NatsServer {
  readonly #directory: string;
  #port = 0;
  #child: ChildProcess | undefined;

  private constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Starts a broker and resolves once it's accepting connections. This runs the executable given by
   * the `NATS_SERVER` environment variable, or `nats-server` from the `PATH` if that isn't set.
   * Rejects with `QUORATE_BROKER_FAILED/notStarted` if the broker fails to start.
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

  /** Replaces the broker's configuration. The change takes effect on the next `restart`. */
  async configure(config: string): Promise<void> {
    await writeFile(join(this.#directory, "nats.conf"), `${config}\n`);
  }

  /** Sends the broker a signal (SIGKILL by default) and waits for it to exit. */
  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "close");
    child.kill(signal);
    await ended;
  }

  /** Restarts the broker on the same address, and resolves once it's accepting connections. */
  async restart(): Promise<void> {
    await this.kill();
    await this.#run();
  }

  /** Pauses the broker with SIGSTOP, so that it stops responding but its connections stay open. */
  async pause(): Promise<void> {
    this.#child?.kill("SIGSTOP");
    while (await hasRunningThread(this.#child?.pid)) {
      await new Promise((next) => setTimeout(next, 1));
    }
  }

  resume(): void {
    this.#child?.kill("SIGCONT");
  }

  /** Stops the broker and deletes its files. It's safe to call this more than once. */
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
    // Debian installs nats-server in /usr/sbin, which isn't on the PATH for non-root users.
    const env = { ...process.env, PATH: [PATH, "/usr/sbin"].join(delimiter) };
    const child = spawn(program, args, { stdio: ["ignore", "ignore", "pipe"], env });
    this.#child = child;
    killWithParent(child);
    const lines: string[] = [];
    const ready = Promise.withResolvers<void>();
    const fail = (problem: string) =>
      ready.reject(notStarted(`${problem}\n${lines.join("\n")}`, outputHint));
    const timer = setTimeout(
      () => fail(`nats-server wasn't ready after ${readyWithinMs} ms.`),
      readyWithinMs,
    );
    child.once("error", (error) =>
      ready.reject(notStarted(`Failed to run "${program}": ${error.message}.`, installHint, error)),
    );
    child.once("close", (code, signal) =>
      fail(`nats-server exited with ${signal ?? `code ${code}`}.`),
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
 * A shell script that kills the child if stdin closes before a line is read, which means that the
 * parent process has died.
 */
const guardScript = 'read -r line || kill -KILL "$1"';

const living = new Set<ChildProcess>();

/**
 * Kills any remaining children on a normal exit. Unlike the guard script, this doesn't depend on a
 * shell being available.
 */
function killLiving(): void {
  for (const child of living) child.kill("SIGKILL");
}

/**
 * Makes sure that a child process is killed when this process exits, even if it's killed with
 * SIGKILL. Call this immediately after `spawn`.
 *
 * It works by starting a small guard shell that reads from a pipe held by this process. When this
 * process dies, the operating system closes the pipe and the guard kills the child.
 */
export function killWithParent(child: ChildProcess): void {
  checkArgument(schema.port("a child process", "kill"), "child", child);
  if (child.pid === undefined) return;
  if (living.size === 0) process.on("exit", killLiving);
  living.add(child);
  // Detach the guard so that it isn't killed by Ctrl-C in the terminal.
  const guard = spawn("sh", ["-c", guardScript, "guard", String(child.pid)], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  guard.once("error", () => {});
  guard.stdin.on("error", () => {});
  child.once("exit", () => {
    living.delete(child);
    if (living.size === 0) process.off("exit", killLiving);
    // Tell the guard to exit without killing anything, since the child's process ID could now be
    // reused.
    guard.stdin.end("\n");
  });
}

const outputHint = "Check the last lines of the broker's output, shown above.";
const installHint =
  "Install nats-server (`apt-get install nats-server` on Debian and Ubuntu, or `brew install " +
  "nats-server` on macOS), or set `NATS_SERVER` to the path of the executable.";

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
 * Returns true if any of a process's threads haven't stopped yet. On a busy host, threads can keep
 * running for a while after SIGSTOP. Always returns false on platforms other than Linux.
 */
async function hasRunningThread(pid: number | undefined): Promise<boolean> {
  const threads = await readdir(`/proc/${pid}/task`).catch(() => []);
  const states = threads.map((id) =>
    readFile(`/proc/${pid}/task/${id}/status`, "utf8").catch(() => ""),
  );
  return (await Promise.all(states)).some((status) => /^State:\s[RSD]/m.test(status));
}
