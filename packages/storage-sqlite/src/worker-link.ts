// The main thread's connection to a worker. Answers arrive in the order of the requests. A worker that ends unexpectedly is
// reported as a failure. The worker keeps the process alive only while requests are pending.

import { Worker } from "node:worker_threads";
import { QuorateError } from "@quorate/contracts";
import { storageFailed } from "@quorate/contracts/adapter-kit";
import type { WorkerAnswer, WorkerRequest, WorkerStart } from "./worker.ts";

type Waiting = { readonly resolve: (answer: unknown) => void; readonly reject: (error: unknown) => void };

export class WorkerLink {
  readonly #start: WorkerStart;
  readonly #worker: Worker;
  readonly #waiting: Waiting[] = [];
  readonly #ended: Promise<void>;
  #end: QuorateError | undefined;

  constructor(start: WorkerStart) {
    this.#start = start;
    // The worker is in the same directory, compiled or not.
    const file = new URL(import.meta.url.endsWith(".ts") ? "./worker.ts" : "./worker.js", import.meta.url);
    this.#worker = new Worker(file, { workerData: start, name: `quorate ${start.engine}` });
    this.#worker.unref();
    this.#worker.on("message", (answer: WorkerAnswer) => this.#onAnswer(answer));
    this.#worker.on("error", (cause) => this.#onEnd(cause));
    this.#ended = new Promise((resolve) => {
      this.#worker.on("exit", () => {
        this.#onEnd(new Error("its thread ended"));
        resolve();
      });
    });
  }

  /** Opens the database. Releases everything if that fails. */
  async load(): Promise<unknown> {
    try {
      return await this.request({ type: "load" });
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Sends a request to the worker. Rejects with the worker's error. */
  request(request: WorkerRequest, transfer: readonly ArrayBuffer[] = []): Promise<unknown> {
    if (this.#end !== undefined) return Promise.reject(this.#end);
    this.#worker.ref();
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      this.#worker.postMessage(request, transfer);
    });
  }

  /** Resolves when the database is closed and the worker has ended. */
  async close(): Promise<void> {
    await this.request({ type: "close" }).catch(() => undefined);
    this.#worker.ref();
    await this.#ended;
  }

  #onAnswer(answer: WorkerAnswer): void {
    const waiting = this.#waiting.shift();
    if (this.#waiting.length === 0) this.#worker.unref();
    if ("answer" in answer) waiting?.resolve(answer.answer);
    else waiting?.reject(new QuorateError(answer.refusal));
  }

  #onEnd(cause: unknown): void {
    this.#end ??= storageFailed({ action: "use", path: this.#start.file, cause });
    for (const { reject } of this.#waiting.splice(0)) reject(this.#end);
  }
}
