// The node's handle on a child process that runs reads. It sends each job along with the database
// version to read, answers the child's calls to user-defined functions, and stops the job at its
// deadline.

import { addAbortListener } from "node:events";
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
  /** An absolute time, as measured by `systemClock`. */
  readonly deadlineMs: number;
  readonly timeoutError: () => Error;
  readonly signal: AbortSignal | undefined;
};

type Running = PromiseWithResolvers<Report> & {
  isAbandoned: boolean;
  /** The error thrown by a user-defined function that `setup` registered. */
  thrown?: { readonly error: unknown };
};

/**
 * How long an abandoned job may keep running before its process is killed. Waiting briefly is
 * cheaper than spawning a new process.
 */
const GRACE_MS = 100;

export class ReadProcess {
  /** Resolves once the process is ready for jobs, or resolves with the error if it exits first. */
  readonly started: Promise<QuorateError | undefined>;
  /** Resolves once the process has exited and its files have been removed. */
  readonly ended: Promise<unknown>;
  /** False once the process has been killed or has exited. */
  isUsable = true;
  readonly #child: Child;
  readonly #setup: RecordedSetup | undefined;
  #running: Running | undefined;
  /**
   * Tracks which WAL frames the child already knows about, so that each job only has to send the
   * page numbers of new ones.
   */
  #sent: (Pick<Pin, "files" | "era"> & { readonly frameCount: number }) | undefined;

  /** Throws `QUORATE_WORKER_FAILED` if the process can't be set up. */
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
   * Runs a job in the child process. Only one job may run at a time. Rejects with the job's own
   * error, a timeout or abort error, the abort reason of `pin.lost`, or `QUORATE_WORKER_FAILED` if
   * the process can't run this job.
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
    if (signal !== undefined) {
      listeners.use(addAbortListener(signal, () => interrupt(aborted(signal.reason, "none"))));
    }
    // Stop the job if the pin is lost, because the child could then read a mix of two versions.
    listeners.use(addAbortListener(pin.lost, () => interrupt(pin.lost.reason)));
    const report = await Promise.race([running.promise, interruption.promise]);
    // The cast is safe because the child always returns the output type that matches the job.
    return outputOf(report, running) as Output[Given["type"]];
  }

  /** Resolves once the child has finished its most recent job, even if the caller abandoned it. */
  async untilIdle(): Promise<void> {
    await this.#running?.promise.catch(() => {});
  }

  /** Kills the child process. It's safe to call this more than once. */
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
      // If the job was abandoned, reply with an error. That aborts the statement, so we don't have
      // to kill the process.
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
