// The main thread's connection to a store's worker thread (worker.ts).
//
// Responses arrive in request order. If the worker exits unexpectedly, all requests are rejected.
// The worker only keeps the process alive while requests are pending.

import { existsSync, statSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { QuorateError } from "@quorate/contracts";
import { Channel, storageFailed, StoreFiles } from "@quorate/contracts/adapter-kit";
import type { WorkerMethods, WorkerRequest, WorkerStart } from "./worker.ts";

type Method = (...parameters: never[]) => unknown;

/** Forwards method calls to an engine running in a worker thread. */
export class WorkerLink<Engine extends Record<keyof Engine | "load", Method>> {
  /**
   * Tracks the database file and its write-ahead log, which should both exist until SQLite closes
   * them.
   */
  readonly files: StoreFiles = new StoreFiles(statSync);
  readonly #file: string;
  readonly #worker: Worker;
  readonly #channel: Channel<WorkerMethods>;
  readonly #ended: Promise<unknown>;
  #pendingCount = 0;

  constructor(start: WorkerStart) {
    checkPlatform();
    this.#file = start.file;
    this.#worker = new Worker(workerFile(), { workerData: start, name: `quorate ${start.engine}` });
    this.#worker.unref();
    const onEnd = (cause: unknown): void => {
      const failure = storageFailed({ action: "use", path: start.file, cause });
      this.#channel.close(() => failure);
    };
    this.#channel = new Channel({
      port: {
        post: (batch, transfer) => this.#worker.postMessage(batch, transfer),
        listen: (onBatch) => void this.#worker.on("message", onBatch),
      },
      clock: { defer: (flush) => queueMicrotask(flush) },
      methods: {},
      onError: onEnd,
    });
    this.#worker.on("error", onEnd);
    this.#worker.on("exit", () => onEnd(new Error("the worker thread exited")));
    this.#ended = new Promise((resolve) => this.#worker.on("exit", resolve));
  }

  /** Opens the database, and shuts the worker down if that fails. */
  async load(): Promise<ReturnType<Engine["load"]>> {
    try {
      const request = { method: "load", parameters: [] };
      const loaded = await this.#request<ReturnType<Engine["load"]>>(request);
      this.files.add(this.#file);
      this.files.add(`${this.#file}-wal`);
      return loaded;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Calls an engine method in the worker, and resolves or rejects with its outcome. */
  call<Name extends keyof Engine>(
    method: Name,
    parameters: Parameters<Engine[Name]>,
    transfer: readonly ArrayBuffer[] = [],
  ): Promise<ReturnType<Engine[Name]>> {
    return this.#request({ method, parameters }, transfer);
  }

  /** Resolves once the database is closed and the worker has exited. */
  async close(): Promise<void> {
    await this.#request({ method: "close", parameters: [] }).catch(() => undefined);
    this.#worker.ref();
    await this.#ended;
  }

  async #request<Result>(
    request: WorkerRequest,
    transfer: readonly ArrayBuffer[] = [],
  ): Promise<Result> {
    this.#pendingCount += 1;
    this.#worker.ref();
    try {
      const response = this.#channel.call("callEngine", request);
      this.#channel.flush(transfer);
      // The cast is safe because the worker responds with the requested method's return value.
      return (await response) as Result;
    } finally {
      this.#pendingCount -= 1;
      if (this.#pendingCount === 0) this.#worker.unref();
    }
  }
}

/**
 * Fails early on Windows. Otherwise the directory fsync would fail with a misleading permissions
 * error.
 */
function checkPlatform(): void {
  if (process.platform !== "win32") return;
  throw new QuorateError({
    code: "QUORATE_RUNTIME_UNSUPPORTED",
    message: "SQLite storage isn't supported on Windows, because Windows can't fsync a directory",
    hint:
      "use @quorate/storage-file instead, or run under WSL 2 and keep the data on its Linux " +
      "file system",
  });
}

/**
 * Locates the worker script, which sits next to this file in both the source tree and the build
 * output. Throws `QUORATE_WORKER_FAILED/notStarted` if a bundler has left it out.
 */
function workerFile(): URL {
  // `import.meta.url` may be undefined in a CommonJS bundle.
  const url = (import.meta.url as string | undefined) ?? "";
  const file = URL.parse(url.endsWith(".ts") ? "./worker.ts" : "./worker.js", url);
  if (file !== null && existsSync(file)) return file;
  throw new QuorateError({
    code: "QUORATE_WORKER_FAILED",
    reason: "notStarted",
    message: "the SQLite worker script is missing, probably because a bundler left it out",
    hint:
      "mark the package as external, for example with esbuild's " +
      "`--external:@quorate/storage-sqlite` flag",
  });
}
