// Runs queries and `prepare` in the application's thread, on a version that the node has lent.
// Each method returns undefined if the node must do the work, as for every statement that fails.

import {
  asksForPreviousWrite,
  Borrower,
  isBlank,
  isQuery,
  parametersOf,
  type Result,
  type SavedSession,
  type SessionState,
  Settings,
  splitScript,
  type SqlConsistency,
  type Statement,
} from "@quorate/sqlite/internal";
import type { Column, Executed, Execution, Methods, Prepared } from "./protocol.ts";
import {
  type Binder,
  binderOf,
  columnsOf,
  concernsSchema,
  isReadonly,
  traitsOfControl,
} from "./thread/statements.ts";

/** A connection, as far as its local reads need it. */
export type LocalCaller = {
  readonly saved: SavedSession;
  readonly consistency: SqlConsistency;
  /** See `LocalTerms`. */
  readonly awaitsTurn: () => boolean;
  /** Blocks for a hop. */
  readonly borrow: (...args: Parameters<Methods["borrow"]>) => Lent;
};
type Lent = Awaited<ReturnType<Methods["borrow"]>>;

/** What the text of a statement tells. */
type Plan = {
  readonly parameters: Prepared["parameters"];
  readonly isReadonly: boolean;
  /** Present for a statement that `prepare` does not compile. */
  readonly control: ReturnType<typeof traitsOfControl>;
  readonly bind: Binder;
  readonly isSingle: boolean;
  readonly concernsSchema: boolean;
  readonly mayRun: boolean;
  /** How many of its next runs go straight to the node. */
  skippedRuns: number;
};

const MAX_PLANS = 500;
const MAX_PLANNED_SQL_LENGTH = 20_000;
/** A query that has needed a function would probably do its work up to that call twice again. */
const SKIPPED_AFTER_FUNCTION = 100;

export class LocalReads {
  readonly #borrower: Borrower;
  /** ORMs prepare each statement anew for every call. */
  readonly #plans = new Map<string, Plan>();
  readonly #states = new WeakMap<SavedSession, SessionState>();
  #mayHaveWritten = false;

  constructor(revocations: Int32Array) {
    this.#borrower = new Borrower(revocations);
  }

  /** Needs no lease, because a change of the schema revokes the lent version. */
  prepare(sql: string, caller: LocalCaller): Prepared | undefined {
    const plan = this.#planOf(sql);
    const { control, parameters } = plan;
    if (!plan.isSingle) return undefined;
    if (control !== undefined) return { ...control, parameters };
    if (this.#borrower.held === undefined && !this.#borrow("schema", caller)) return undefined;
    const result = this.#borrower.read({
      sql,
      isOnlyCompiled: true,
      session: this.#stateOf(caller),
    });
    if (result === undefined) return undefined;
    return { returnsRows: result.columns.length > 0, isReadonly: plan.isReadonly, parameters };
  }

  columns(sql: string, caller: LocalCaller): Column[] | undefined {
    const statement = { sql, isOnlyCompiled: true, session: this.#stateOf(caller) };
    const result = this.#read(this.#planOf(sql), statement, caller);
    return result && columnsOf(result);
  }

  execute({ sql, values, maxRows }: Execution, caller: LocalCaller): Executed | undefined {
    const plan = this.#planOf(sql);
    const bound = plan.bind(values);
    const session = this.#stateOf(caller);
    const stopsAtFirstRow = maxRows < Infinity;
    const statement = { sql: bound.sql, args: bound.args, session, stopsAtFirstRow };
    const result = this.#read(plan, statement, caller);
    if (result === undefined) return undefined;
    const { columns, rows, changes } = result;
    return { columns, rows, changes, lastInsertRowid: session.lastInsertRowid };
  }

  /** Makes the next read ask the node, so that it sees this write even if a clock is wrong. */
  onRemoteStatement(): void {
    this.#mayHaveWritten = true;
  }

  close(): void {
    this.#borrower.close();
  }

  #read(plan: Plan, statement: Statement, caller: LocalCaller): Result | undefined {
    // A transaction has a version of its own, and perhaps writes.
    if (!plan.mayRun || caller.saved.transaction !== undefined) return undefined;
    if (plan.skippedRuns > 0) {
      plan.skippedRuns -= 1;
      return undefined;
    }
    const borrower = this.#borrower;
    const isCurrent = !this.#mayHaveWritten && borrower.admitsRead(caller.consistency);
    if (!isCurrent && !this.#borrow("rows", caller)) return undefined;
    this.#mayHaveWritten = false;
    // After the loan, because it may have come from a new node, which has not had the turn.
    if (plan.concernsSchema && caller.awaitsTurn()) return undefined;
    const { functionCalls } = borrower;
    const result = borrower.read(statement);
    if (borrower.functionCalls > functionCalls) plan.skippedRuns = SKIPPED_AFTER_FUNCTION;
    return result;
  }

  #borrow(need: "schema" | "rows", caller: LocalCaller): boolean {
    if (this.#borrower.isPaused) return false;
    const loan = caller.borrow(need, this.#borrower.held);
    return loan !== undefined && this.#borrower.accept(loan);
  }

  #stateOf({ saved }: LocalCaller): SessionState {
    const known = this.#states.get(saved);
    if (known !== undefined) return known;
    const state = Settings.restore(saved.settings).stateFor([]);
    this.#states.set(saved, state);
    return state;
  }

  #planOf(sql: string): Plan {
    const known = this.#plans.get(sql);
    if (known !== undefined) return known;
    const plan = newPlan(sql);
    if (this.#plans.size >= MAX_PLANS) this.#plans.clear();
    if (sql.length <= MAX_PLANNED_SQL_LENGTH) this.#plans.set(sql, plan);
    return plan;
  }
}

function newPlan(sql: string): Plan {
  const isSingle = !isBlank(sql) && (!sql.includes(";") || splitScript(sql).length === 1);
  const asksForConnection = asksForPreviousWrite({ sql }) || /\bpragma_/i.test(sql);
  return {
    parameters: parametersOf(sql).all,
    isReadonly: isReadonly(sql),
    control: traitsOfControl(sql),
    bind: binderOf(sql),
    isSingle,
    concernsSchema: concernsSchema(sql),
    mayRun: isSingle && isQuery(sql) && !asksForConnection,
    skippedRuns: 0,
  };
}
