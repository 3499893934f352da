// The node's end of one read process: sends a job with its version, serves the calls of functions,
// and ends the job at its deadline.

import { QuorateError, systemClock } from "@quorate/contracts";
import { aborted } from "@quorate/contracts/internal";
import type { Pin } from "../engine/read-views.ts";
import type { Setup } from "../sql/connection.ts";
import { inBatch, sqlErrorOf } from "../sql/errors.ts";
import { rowLimitOfProcess } from "../sql/row-budget.ts";
import { Child } from "./child.ts";
import { noProcess } from "./errors.ts";
import type { Call, Job, Output, ProcessMessage, Report, Task } from "./protocol.ts";
import { RecordedSetup } from "./recorded-setup.ts";

export type Limits = {
  /** A time of `systemClock`. */
  readonly deadlineMs: number;
  readonly timeoutError: () => Error;
  readonly signal: AbortSignal | undefined;
};

type Running = PromiseWithResolvers<Report> & {
  isAbandoned: boolean;
  /** The error of a function of `setup`. */
  thrown?: { readonly error: unknown };
};

/** A job that has lost its caller may run this much longer. A new process would cost more. */
const GRACE_MS = 100;

export class ReadProcess {
  /** Resolves when the process accepts jobs, or with the error that has ended it before. */
  readonly started: Promise<QuorateError | undefined>;
  /** Resolves when the process and its files are gone. */
  readonly ended: Promise<unknown>;
  /** False from a kill or from the end of the process. */
  isUsable = true;
  readonly #child: Child;
  readonly #setup: RecordedSetup | undefined;
  #running: Running | undefined;
  /** The frames whose page numbers the process has received. */
  #sent: (Pick<Pin, "files" | "era"> & { readonly frameCount: number }) | undefined;

  /** Throws `QUORATE_WORKER_FAILED`. */
  constructor(directory: string, setup: Setup | undefined) {
    const started = Promise.withResolvers<QuorateError | undefined>();
    this.started = started.promise;
    this.#setup = setup && new RecordedSetup(setup);
    this.#child = new Child(directory, (message) => {
      if (message.type === "started") started.resolve(undefined);
      else this.#onMessage(message);
    });
    this.ended = this.#child.ended.then((error) => {
      this.isUsable = false;
      this.#running?.reject(error);
      return started.resolve(error);
    });
  }

  /**
   * Runs one job at a time. Rejects with the error of the job or of a limit, with the reason of
   * `pin.lost`, or with `QUORATE_WORKER_FAILED` if the process cannot run this job.
   */
  async run<Given extends Job>(
    job: Given,
    pin: Pin,
    limits: Limits,
  ): Promise<Output[Given["type"]]> {
    const { signal } = limits;
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    if (!this.isUsable) throw await this.#child.ended;
    pin.lost.throwIfAborted();
    this.#child.send(this.#taskOf(job, pin));
    const running: Running = { ...Promise.withResolvers<Report>(), isAbandoned: false };
    this.#running = running;

    const interruption = Promise.withResolvers<never>();
    const interrupt = (error: unknown): void => {
      this.#abandon(running);
      interruption.reject(error);
    };
    const onTimeout = () => interrupt(limits.timeoutError());
    using listeners = new DisposableStack();
    listeners.defer(systemClock.schedule(limits.deadlineMs, onTimeout));
    listeners.use(onAbort(signal, () => interrupt(aborted(signal?.reason, "none"))));
    // From then on, the process may read a mix of two versions.
    listeners.use(onAbort(pin.lost, () => interrupt(pin.lost.reason)));
    const report = await Promise.race([running.promise, interruption.promise]);
    // The output has the type of its job.
    return outputOf(report, running) as Output[Given["type"]];
  }

  /** Resolves when the latest job has ended in the process, even if it was abandoned. */
  async untilIdle(): Promise<void> {
    await this.#running?.promise.catch(() => {});
  }

  /** Idempotent. */
  kill(): void {
    this.isUsable = false;
    this.#child.kill();
  }

  #taskOf(job: Job, { files, era, header }: Pin): Task {
    const { frameCount, pageCount } = header;
    const sent = this.#sent?.files === files && this.#sent.era === era ? this.#sent : undefined;
    const sentFrames = sent?.frameCount ?? 0;
    const newFrames = files.index.pageNumbers(sentFrames, Math.max(0, frameCount - sentFrames));
    this.#sent = { files, era, frameCount: sentFrames + newFrames.length };
    const task = { job, opening: undefined, newFrames, frameCount, pageCount };
    if (sent !== undefined) return task;
    const walPath = files.pathOf(1);
    const setup = this.#setup?.steps;
    const opening = { name: files.name, walPath, setup, rowLimitBytes: rowLimitOfProcess() };
    return { ...task, opening };
  }

  #onMessage(message: Exclude<ProcessMessage, { type: "started" }>): void {
    const running = this.#running;
    if (running === undefined) return;
    if (message.type === "call") {
      this.#onCall(message, running);
      return;
    }
    if (message.type === "notOpened") this.#sent = undefined;
    this.#setup?.endRead();
    this.#running = undefined;
    running.resolve(message);
  }

  #onCall(call: Call, running: Running): void {
    try {
      // An error ends the statement, which spares the kill.
      const completion = running.isAbandoned ? undefined : this.#setup?.call(call);
      this.#child.send(completion ?? { type: "threw" });
    } catch (error) {
      running.thrown ??= { error };
      this.#child.send({ type: "threw" });
    }
  }

  #abandon(running: Running): void {
    running.isAbandoned = true;
    const killIfRunning = (): void => {
      if (this.#running === running) this.kill();
    };
    setTimeout(killIfRunning, GRACE_MS).unref();
  }
}

function outputOf(report: Report, { thrown }: Running): unknown {
  if (report.type === "done") return report.output;
  if (report.type === "notOpened") throw noProcess(report.reason);
  if (thrown !== undefined) {
    throw inBatch(sqlErrorOf(thrown.error), Number(report.error.details?.["statementIndex"]));
  }
  const cause = report.cause && Object.assign(new Error(), report.cause);
  throw new QuorateError({ ...report.error, cause });
}

function onAbort(signal: AbortSignal | undefined, listener: () => void): Disposable {
  signal?.addEventListener("abort", listener);
  return { [Symbol.dispose]: () => signal?.removeEventListener("abort", listener) };
}
