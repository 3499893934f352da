// The messages on a link, between the program's thread and the node's thread.

import type {
  LentVersion,
  Loan,
  Origin,
  SavedSession,
  SqlConsistency,
  Value,
} from "@quorate/sqlite/internal";

/** Increment it with every change of a message: a guest and its host may be different releases. */
export const PROTOCOL_VERSION = 5;

/** The values of the variables that decide where writes are copied to, if they are set. */
export type ReplicationVariables = Readonly<Record<string, string>>;

export type ProcessSettings = {
  /** Keep it at `settings.protocolVersion` of `open`, where every other release looks for it. */
  readonly protocolVersion: number;
  readonly replicationVariables: ReplicationVariables;
  /** `QUORATE_STANDBY`. If it is not set, that of the host applies. */
  readonly usesStandby: boolean | undefined;
};

/** The arguments of the constructor, and the settings of the process that has called it. */
export type ConnectionSettings = ProcessSettings & {
  readonly file: string;
  readonly isReadonly: boolean;
  readonly mustExist: boolean;
  readonly timeoutMs: number;
  readonly beginsImmediate: boolean;
  /** Undefined for the level of the node. */
  readonly consistency: SqlConsistency | undefined;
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
   * Returns a loan for local-reads.ts, or undefined for a guest. With `rows`, the node first
   * confirms that its version is current. `held` is the version of the previous loan.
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

/** A guest that must wait first gets "standby". "closed" is never sent: its link has ended. */
export type Activation = "active" | "standby" | "noPeers" | "closed";

/** Returns an `Activation`. */
export type WaitUntilActive = {
  readonly type: "waitUntilActive";
  readonly settings: ProcessSettings;
  /** False in a worker whose main thread is not active. That thread would outlive the lock. */
  readonly canExit: boolean;
};

export type Request =
  | Call
  | {
      readonly type: "open";
      readonly id: number;
      readonly settings: ConnectionSettings;
      readonly saved: SavedConnection | undefined;
    }
  | { readonly type: "backup"; readonly path: string }
  | WaitUntilActive
  /** See `SharedNode.waitForMarker`. */
  | { readonly type: "waitForMarker" };

/** An error as plain data, because `postMessage` would drop its code and its hint. */
export type Failure = {
  /** Undefined for a `RangeError`. */
  readonly code: string | undefined;
  readonly message: string;
  readonly hint: string;
  readonly outcome: "none" | "unknown";
  /** Default false. */
  readonly retryable?: boolean;
};

/** A running statement calls a function of the program. The response is a `Returned`. */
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
  readonly readPolicy?: ReadPolicy | undefined;
};

export type ReadPolicy = {
  readonly consistency: SqlConsistency;
  /** If true, statements about the schema go to the node, which takes the migration lock first. */
  readonly needsMigrationLock: boolean;
};

/** The last message of a node that stops cleanly. It has responded to each call that has run. */
export type Goodbye = { readonly type: "goodbye" };

/** The supervisor's message that a link is dead, because its node has ended or cannot start. */
export type Disconnect = {
  readonly type: "disconnect";
  readonly failure: Failure;
  /** True if the node starts again at once, here or elsewhere. A new link will reach it. */
  readonly isTakeover: boolean;
};
