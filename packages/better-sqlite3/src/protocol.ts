// The messages between the application's thread and the node's thread, and how a thread blocks
// until one arrives.

import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import type {
  LentVersion,
  Loan,
  Origin,
  SavedSession,
  SqlConsistency,
  Value,
} from "@quorate/sqlite/internal";

/** Raise it with every change of a message: a command and its server may be different releases. */
export const PROTOCOL_VERSION = 3;

/** The absolute paths of a program's file, and of the directory that holds its database. */
export type Place = { readonly file: string; readonly directory: string };

/** The arguments of the constructor, and the settings of the process that has called it. */
export type Target = {
  readonly protocolVersion: number;
  readonly file: string;
  readonly isReadonly: boolean;
  readonly mustExist: boolean;
  readonly timeoutMs: number;
  readonly beginsImmediate: boolean;
  /** Undefined for the level of the node. */
  readonly consistency: SqlConsistency | undefined;
  readonly replicationVariables: readonly string[];
  /** The value of `QUORATE_LISTEN`, which tells the nodes of one machine apart. */
  readonly listen: string | undefined;
};

/** The state with which a connection continues after its node has ended. */
export type SavedConnection = {
  readonly session: SavedSession;
  readonly functions: ReadonlyMap<string, FunctionTraits>;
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
  /**
   * Lends a version for local-reads.ts. For `rows`, it is current for one read, which has begun.
   * Returns undefined if the node of another thread has taken over.
   */
  borrow(need: "schema" | "rows", held: LentVersion | undefined): Promise<Loan | undefined>;
  executeScript(script: string): Promise<void>;
  /** Returns each statement of `sql`, with the values in place of its parameters. */
  expand(sql: string, values: readonly Value[]): string[];
  addFunction(name: string, traits: FunctionTraits): void;
  hasExtension(path: string): boolean;
  serialize(): Promise<Uint8Array>;
  close(): Promise<void>;
};

export type Call = {
  readonly type: "call";
  readonly id: number;
  readonly method: keyof Methods;
  readonly args: readonly unknown[];
  /** True if a node has ended without a response to this call. */
  readonly mayHaveRun: boolean;
};

export type Request =
  | Call
  | {
      readonly type: "open";
      readonly id: number;
      readonly target: Target;
      readonly saved: SavedConnection | undefined;
    }
  | { readonly type: "backup"; readonly path: string }
  /** Gets its response when the file exists if the database does, or after some seconds. */
  | { readonly type: "settle" };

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
  readonly session?: SavedSession | undefined;
  /** Present while the connection may use local-reads.ts. */
  readonly local?: LocalTerms | undefined;
};

export type LocalTerms = {
  readonly consistency: SqlConsistency;
  /** If true, the node must run a statement about the schema, to take the turn to migrate first. */
  readonly awaitsTurn: boolean;
};

/** The last message of a node that stops in order. It has responded to each call that has run. */
export type Goodbye = { readonly type: "goodbye" };

/** The supervisor's message that a link is of no further use. */
export type Ending = {
  readonly type: "ending";
  readonly failure: Failure;
  /** True if the node starts again at once, here or elsewhere. A new link will reach it. */
  readonly isTakeover: boolean;
};

/** One end of a link. Each counter is raised after a message, and wakes its receiver. */
export type End = {
  readonly port: MessagePort;
  readonly sent: Int32Array;
  readonly received: Int32Array;
};

export function newEnds(): [End, End] {
  const { port1, port2 } = new MessageChannel();
  const forth = newCounter();
  const back = newCounter();
  return [
    { port: port1, sent: forth, received: back },
    { port: port2, sent: back, received: forth },
  ];
}

export function newCounter(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

export function send({ port, sent }: End, message: unknown): void {
  port.postMessage(message, []);
  raise(sent);
}

export function raise(counter: Int32Array): void {
  Atomics.add(counter, 0, 1);
  Atomics.notify(counter, 0);
}

/** Blocks until a message arrives, or until `otherwise` returns a substitute for it. */
export function receive({ port, received }: End, otherwise?: () => unknown): unknown {
  for (;;) {
    // If a message arrives after this line, the wait below returns at once.
    const count = Atomics.load(received, 0);
    const message: unknown = receiveMessageOnPort(port)?.message ?? otherwise?.();
    if (message !== undefined) return message;
    Atomics.wait(received, 0, count);
  }
}

/** The data from which the node's thread starts. */
export type NodeData = Place & {
  /** The option `timeout` of the connection for which the node starts, or 0. */
  readonly timeoutMs: number;
  /** Raised whenever the application's thread must stop reading the version that it was lent. */
  readonly revocations: Int32Array;
};

/** A link for the node's thread. A guest shares no memory with that thread. */
export type Attachment = { readonly end: End; readonly isGuest: boolean };

export type SupervisorData = {
  readonly node: NodeData;
  /** If true, the node starts without a link. */
  readonly isEager: boolean;
  /** Raised when the supervisor runs. */
  readonly started: Int32Array;
  /** Raised when it ends. */
  readonly stopped: Int32Array;
};

/** The supervisor's part of a link. It posts the `Ending` to `endings`. */
export type NewLink = { readonly end: End; readonly endings: MessagePort };
