// Represents a node in the program's thread. It starts the supervisor, creates links through it,
// and stops it at the exit of the process.

import { isMainThread, type Worker } from "node:worker_threads";
import { notStarted } from "../errors.ts";
import type { LocalReads } from "../local-reads.ts";
import { loadLocalReads, type NodeData, startThread, type SupervisorData } from "../threads.ts";
import { STOP_LIMIT_MS } from "../worker-host.ts";
import { newCounter } from "./channel.ts";
import { Link } from "./link.ts";

/** A thread starts within seconds, unless a preloaded module fails in it. */
const START_LIMIT_MS = 60_000;
const RUNS_LAST = Symbol.for("quorate.movesToEnd");

export class NodeHandle {
  readonly directory: string;
  connectionCount = 0;
  readonly #supervisor: Worker;
  readonly #stopped = newCounter();
  readonly #revocations = newCounter();
  #link: Link | undefined;
  #localReads: LocalReads | undefined;

  constructor(data: Omit<NodeData, "revocations">, { isEager }: { isEager: boolean }) {
    const node = { ...data, revocations: this.#revocations };
    this.directory = node.directory;
    const counters = { started: newCounter(), stopped: this.#stopped };
    this.#supervisor = startSupervisor({ node, isEager, isOfWorker: !isMainThread, ...counters });
    // Without this tag, two handles would move their exit listeners behind each other for ever.
    Object.assign(this.stop, { [RUNS_LAST]: true });
    this.#listenLastForExit();
    process.on("newListener", this.#onNewListener);
  }

  get isInCall(): boolean {
    return this.#link?.isInCall === true;
  }

  /** Shared by all connections. Undefined if local-reads.ts cannot be loaded at this moment. */
  get localReads(): LocalReads | undefined {
    if (this.#localReads !== undefined) return this.#localReads;
    const loaded = loadLocalReads();
    this.#localReads = loaded && new loaded.LocalReads(this.#revocations);
    return this.#localReads;
  }

  /** Call it after each statement that the node has run. */
  onRemoteStatement(): void {
    this.#localReads?.onRemoteStatement();
  }

  /** The link that all connections share. After the end of a node, this is a new one. */
  get link(): Link {
    this.#listenLastForExit();
    if (this.#link === undefined || this.#link.disconnect !== undefined) {
      // The next node cannot start while this thread has the database's files open.
      this.#localReads?.close();
      if (this.#link?.final !== undefined) return this.#link;
      this.#link?.close();
      this.#link = this.newLink();
    }
    return this.#link;
  }

  newLink(): Link {
    if (!this.#hasStopped) return new Link(this.#supervisor);
    throw notStarted("the threads of the database have ended", "restart the process");
  }

  /** Stops the supervisor. A host's node first hands its leadership over, and closes its files. */
  readonly stop = (): void => {
    // The node would wait for the result of the function that has called `process.exit`.
    if (this.isInCall) return;
    process.off("exit", this.stop);
    process.off("newListener", this.#onNewListener);
    this.#localReads?.close();
    this.#supervisor.postMessage("stop", []);
    Atomics.wait(this.#stopped, 0, 0, STOP_LIMIT_MS);
  };

  get #hasStopped(): boolean {
    return Atomics.load(this.#stopped, 0) > 0;
  }

  readonly #onNewListener = (event: string | symbol, listener: object): void => {
    if (event !== "exit" || RUNS_LAST in listener) return;
    // The other listener is added after this event.
    queueMicrotask(() => this.#listenLastForExit());
  };

  /** Makes `stop` the last listener for `exit`, because the program's listeners may still write. */
  #listenLastForExit(): void {
    if (this.#hasStopped || process.listeners("exit").at(-1) === this.stop) return;
    process.off("exit", this.stop);
    process.on("exit", this.stop);
  }
}

function startSupervisor(data: SupervisorData): Worker {
  const supervisor = startThread("supervisor", data);
  // An open database does not keep a script alive.
  supervisor.unref();
  if (Atomics.wait(data.started, 0, 0, START_LIMIT_MS) !== "timed-out") return supervisor;
  throw notStarted(
    `the thread of the database has not started within ${START_LIMIT_MS} ms`,
    "check that the modules of --require and --import work in a worker thread, " +
      "and that they open the database only if isMainThread is true",
  );
}
