// Starts the node's thread, and makes blocking calls to it. All connections share that thread.

import { existsSync } from "node:fs";
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  SHARE_ENV,
  Worker,
} from "node:worker_threads";
import { errorOf } from "./errors.ts";
import {
  type Callback,
  type End,
  receive,
  type Request,
  type Response,
  type Returned,
  send,
  type ThreadData,
} from "./protocol.ts";

type Extras = {
  readonly onCallback?: (callback: Callback) => Returned;
  readonly transfer?: MessagePort[];
};

/** A thread starts within milliseconds, unless a preloaded module fails in it. */
const START_LIMIT_MS = 60_000;
const MOVES_TO_END = Symbol.for("quorate.movesToEnd");

let shared: Channel | undefined;

/** Returns the channel of this thread. After a crash, that is a new one. */
export function sharedChannel(): Channel {
  if (shared === undefined || shared.hasEnded) shared = new Channel();
  return shared;
}

export class Channel {
  readonly #end: End;
  readonly #crashes: MessagePort;
  /** The reason for which the thread serves no more calls. */
  #ending: string | undefined;
  #isInCall = false;

  constructor() {
    checkRuntime();
    const calls = new MessageChannel();
    const crashes = new MessageChannel();
    const sent = newCounter();
    const received = newCounter();
    this.#end = { port: calls.port1, sent, received };
    this.#crashes = crashes.port1;
    startSupervisor({
      end: { port: calls.port2, sent: received, received: sent },
      script: scriptFor("main"),
      started: newCounter(),
      crashes: crashes.port2,
    });
    // Two copies of this package would otherwise overtake each other for ever.
    Object.assign(this.#onExit, { [MOVES_TO_END]: true });
    process.on("newListener", this.#onNewListener);
  }

  get hasEnded(): boolean {
    this.#ending ??= receiveMessageOnPort(this.#crashes)?.message;
    return this.#ending !== undefined;
  }

  /** True while a statement runs, so only a function of that statement can see it. */
  get isInCall(): boolean {
    return this.#isInCall;
  }

  call(request: Request, { onCallback, transfer }: Extras = {}): Response {
    if (this.#isInCall) throw new TypeError("This database connection is busy executing a query");
    this.#checkAlive("none");
    this.#listenLastForExit();
    this.#isInCall = true;
    try {
      send(this.#end, request, transfer);
      for (;;) {
        // The other end is thread/main.ts.
        const message = receive(this.#end, () => this.#checkAlive("unknown")) as
          | Response
          | Callback;
        if (message.type === "response") return message;
        send(this.#end, onCallback?.(message) ?? { error: `no such function: ${message.name}` });
      }
    } finally {
      this.#isInCall = false;
    }
  }

  /** Hands the leadership over, and completes the database file. */
  readonly #onExit = (): void => {
    if (this.#isInCall || this.hasEnded) return;
    this.call({ type: "exit" });
    this.#ending = "the process exits";
  };

  readonly #onNewListener = (event: string | symbol, listener: object): void => {
    if (event !== "exit" || MOVES_TO_END in listener) return;
    // The other listener is added after this event.
    queueMicrotask(() => this.#listenLastForExit());
  };

  /** The application's own listeners may still write. */
  #listenLastForExit(): void {
    if (process.listeners("exit").at(-1) === this.#onExit) return;
    process.off("exit", this.#onExit);
    process.on("exit", this.#onExit);
  }

  #checkAlive(outcome: "none" | "unknown"): void {
    if (!this.hasEnded) return;
    const message = `the thread of the database has ended: ${this.#ending}`;
    const hint = "correct the cause, then open a new connection or restart the process";
    throw errorOf({ code: "QUORATE_WORKER_FAILED", message, hint, outcome });
  }
}

/** The node checks more. But here its thread would fail while it loads, with an obscure error. */
function checkRuntime(): void {
  const { versions } = process;
  const other = ["Bun", "Deno"].find((name) => name.toLowerCase() in versions);
  const [major = 0, minor = 0] = versions.node.split(".").map(Number);
  const isInRange = major > 26 || (major === 26 && minor >= 1) || (major === 24 && minor >= 16);
  if (other === undefined && isInRange) return;
  const runtime = other ?? process.version;
  throw errorOf({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: `a replicated database needs Node ^24.16 or >=26.1, and this is ${runtime}`,
    hint: "use the latest release of Node 24, or of Node 26 or later",
    outcome: "none",
  });
}

function startSupervisor(data: ThreadData): void {
  const supervisor = new Worker(scriptFor("supervisor"), {
    eval: true,
    name: "quorate supervisor",
    env: SHARE_ENV,
    workerData: data,
    transferList: [data.end.port, data.crashes],
  });
  // An open database does not keep a script alive.
  supervisor.unref();
  if (Atomics.wait(data.started, 0, 0, START_LIMIT_MS) !== "timed-out") return;
  throw notStarted(
    `the thread of the database has not started within ${START_LIMIT_MS} ms`,
    "check that the modules of --require and --import work in a worker thread",
  );
}

/** With the flag `--input-type`, Node rejects a file as the entry point of a thread. */
function scriptFor(name: "main" | "supervisor"): string {
  // The URL of this file is missing in a CommonJS bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const file = url.replace(/\/channel\.([jt]s)(\?.*)?$/, `/thread/${name}.$1`);
  if (file !== url && existsSync(new URL(file))) return `import(${JSON.stringify(file)})`;
  throw notStarted(
    "the files of the database's thread are missing, probably because of a bundler",
    "keep the package external, as with --external:better-sqlite3 of esbuild",
  );
}

function notStarted(message: string, hint: string): Error {
  return errorOf({ code: "QUORATE_WORKER_FAILED", message, hint, outcome: "none" });
}

function newCounter(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}
