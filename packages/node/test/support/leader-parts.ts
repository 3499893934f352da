// Stand-ins for the callers and the engines of a leader. They record what the leader does to them.

import type { QuorateError } from "@quorate/contracts";
import type { Engine, EngineContext, EngineRun } from "@quorate/state";
import { type CallRequest, encodeCompletion, type Request } from "@quorate/state/protocol";
import { expect } from "vitest";
import type { EncodedResult, Submission } from "../../src/calls/submission.ts";

/** Returns a call to the second engine. Its body is one byte. */
export function callOf(byte: number, fields: Partial<CallRequest> = {}): CallRequest {
  return { type: "call", engine: 1, body: Uint8Array.of(byte), ...fields };
}

export class RecordedSubmission implements Submission {
  readonly request: Request;
  isCancelled = false;
  readonly results: EncodedResult[] = [];
  readonly errors: QuorateError[] = [];

  constructor(request: Request = callOf(1)) {
    this.request = request;
  }

  onResult(result: EncodedResult): void {
    this.results.push(result);
  }

  onFailure(error: QuorateError): void {
    this.errors.push(error);
  }
}

/** An engine without data. It reports whatever the test has put into its fields. */
export class RecordedEngine implements Engine {
  readonly canBeInterrupted = true;
  readonly hash = "";
  isLocked = false;
  hasBacklog = false;
  nextDueMs = Infinity;
  unsealedBytes = 0;
  /** What each call returns. */
  result: EngineRun = { completion: encodeCompletion({ type: "ok", value: 7 }), revisions: 1 };
  /** What `seal` returns. */
  section: Uint8Array = new Uint8Array(0);
  /** The first byte of each call that has run. */
  readonly runs: (number | undefined)[] = [];
  /** The context of each call that has run. */
  readonly contexts: EngineContext[] = [];
  undos = 0;
  /** Runs within each call. */
  duringCall = (): void => {};

  isBlocked(): boolean {
    return this.isLocked;
  }

  run([first]: Uint8Array, context: EngineContext): EngineRun {
    this.runs.push(first);
    this.contexts.push(context);
    this.duringCall();
    return this.result;
  }

  /** Does all the work that is due, with one revision. */
  runDue(): number {
    this.nextDueMs = Infinity;
    return 1;
  }

  seal(): Uint8Array {
    this.unsealedBytes = 0;
    return this.section;
  }

  undo(): void {
    this.undos += 1;
  }

  runRestore = (): number => 0;
  confirm = (): void => {};
  apply = (): void => {};
  read = (): undefined => undefined;
  snapshot = (): Uint8Array[] => [];
  restore = (): Promise<void> => Promise.resolve();
}

/** Matches a rejected completion by its code, its details and a key phrase in its message. */
export function rejectionMatching(code: string, message: RegExp, details: object = {}) {
  return { type: "rejected", code, details, message: expect.stringMatching(message) };
}
