// The messages between the application's thread and the node's thread, and how a thread blocks
// until one arrives.

import { type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import type { Origin, Value } from "@quorate/sqlite/internal";

/** The arguments of the constructor. */
export type Target = {
  /** An absolute path, the bytes of a database, or undefined for an empty private database. */
  readonly source: string | Uint8Array | undefined;
  readonly isReadonly: boolean;
  readonly mustExist: boolean;
  readonly timeoutMs: number;
};

export type Prepared = {
  readonly returnsRows: boolean;
  readonly isReadonly: boolean;
  /** The name of each parameter with its prefix, or null for a plain `?`. */
  readonly parameters: readonly (string | null)[];
};

export type Execution = {
  readonly sql: string;
  /** One for each of `Prepared.parameters`. */
  readonly values: readonly Value[];
  readonly isReadonly: boolean;
  readonly maxRows: number;
};

export type Executed = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Value[])[];
  readonly changes: number;
  readonly lastInsertRowid: bigint;
};

export type Column = Origin & { readonly name: string; readonly type: string | null };
export type FunctionKind = "scalar" | "aggregate" | "window";
export type FunctionTraits = { readonly kind: FunctionKind; readonly isDirectOnly: boolean };

/** The calls on an open connection. */
export type Methods = {
  prepare(sql: string): Promise<Prepared>;
  columns(sql: string): Promise<Column[]>;
  execute(execution: Execution): Promise<Executed>;
  executeScript(script: string): Promise<void>;
  /** Returns each statement of `sql`, with the values in place of its parameters. */
  expand(sql: string, values: readonly Value[]): string[];
  addFunction(name: string, traits: FunctionTraits): void;
  hasExtension(path: string): boolean;
  /** Returns at once. Later posts the `Failure` of the backup, or undefined, to `done`. */
  startBackup(path: string, done: MessagePort): void;
  serialize(): Promise<Uint8Array>;
  close(): Promise<void>;
};

export type Request =
  | { readonly type: "open"; readonly id: number; readonly target: Target }
  | {
      readonly type: "call";
      readonly id: number;
      readonly method: keyof Methods;
      readonly args: readonly unknown[];
    }
  | { readonly type: "exit" };

/** An error as data, because a message would carry only its text. */
export type Failure = {
  /** Undefined for a `RangeError`. */
  readonly code: string | undefined;
  readonly message: string;
  readonly hint: string;
  readonly outcome: "none" | "unknown";
  /** Default false. */
  readonly retryable?: boolean;
};

/** A running statement calls a function of the application. The response is a `Returned`. */
export type Callback = {
  readonly type: "callback";
  readonly name: string;
  readonly step: "call" | "step" | "inverse" | "result";
  /** Identifies the accumulator of an aggregate. */
  readonly group: number;
  readonly args: readonly Value[];
};
export type Returned = { readonly value: Value } | { readonly error: string };

export type Response = {
  readonly type: "response";
  readonly value?: unknown;
  readonly failure?: Failure;
  readonly isInTransaction: boolean;
};

/** One end of the channel. Each counter is raised after a message, and wakes its receiver. */
export type End = {
  readonly port: MessagePort;
  readonly sent: Int32Array;
  readonly received: Int32Array;
};

export function send({ port, sent }: End, message: unknown, transfer: MessagePort[] = []): void {
  port.postMessage(message, transfer);
  raise(sent);
}

export function raise(counter: Int32Array): void {
  Atomics.add(counter, 0, 1);
  Atomics.notify(counter, 0);
}

/** Blocks until a message arrives. `beforeWait` can end the wait by throwing. */
export function receive({ port, received }: End, beforeWait?: () => void): unknown {
  for (;;) {
    // If a message arrives after this line, the wait below returns at once.
    const count = Atomics.load(received, 0);
    const next = receiveMessageOnPort(port);
    if (next !== undefined) return next.message;
    beforeWait?.();
    Atomics.wait(received, 0, count);
  }
}

/** The data from which thread/supervisor.ts starts. */
export type ThreadData = {
  readonly end: End;
  /** The script that loads thread/main.ts. */
  readonly script: string;
  /** Raised when the supervisor runs. */
  readonly started: Int32Array;
  /** Receives the reason for which the node's thread has ended. */
  readonly crashes: MessagePort;
};
