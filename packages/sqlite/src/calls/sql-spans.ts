// The spans of statements and transactions, after OpenTelemetry's conventions for databases.

import { codeOf } from "@quorate/contracts";
import { batchName, isTracing, Span, type TracedNode } from "@quorate/state/internal";
import { categoryOf } from "../sql/categories.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { withoutValues } from "../sql/without-values.ts";

/** Finds the table of a simple statement. It searches only before the first value. */
const TABLE =
  /^(?:update(?: or \w+)?|[\w ]+? into|(?:select|delete)(?:[\w ,.*()]|"\w+")*? from) "?(\w+)/i;
const MAX_TEXTS = 10;

/** Starts the spans of one database, or of one of its transactions. */
export class SqlSpans {
  /** The parent of the statements. Undefined outside of a transaction, and without an SDK. */
  readonly transaction: Span | undefined;
  readonly #node: TracedNode;

  constructor(node: TracedNode, transaction?: Span) {
    this.#node = node;
    this.transaction = transaction;
  }

  /** Starts the span of a transaction, which lasts until `end` of the result. */
  begin(): SqlSpans {
    if (!isTracing()) return this;
    const attributes = attributesOf("TRANSACTION");
    const node = this.#node;
    return new SqlSpans(node, new Span("TRANSACTION", { kind: "client", attributes, node }));
  }

  /** Calls `run` in the span of these statements. The leader continues `traceparent`. */
  around<Value>(
    statements: readonly Statement[],
    run: (traceparent: string | undefined) => Promise<Value>,
  ): Promise<Value> {
    if (!isTracing()) return run(undefined);
    const texts = [...new Set(statements.map(({ sql }) => sql))];
    const isBatch = statements.length > 1;
    const operation = batchName(statements.map(operationOf));
    const text = textOf(texts);
    const table = texts.length === 1 ? TABLE.exec(text)?.[1] : undefined;
    const summary = table === undefined ? operation : `${operation} ${table}`;
    const attributes = {
      ...attributesOf(operation),
      "db.operation.batch.size": isBatch ? statements.length : undefined,
      "db.query.summary": summary,
    };
    const span = new Span(summary, {
      kind: "client",
      attributes,
      node: this.#node,
      parent: this.transaction,
    });
    return span.around(async () => {
      try {
        const value = await run(span.traceparent);
        span.set({ "db.query.text": text });
        return value;
      } catch (error) {
        const wasCompiled = !isBatch && codeOf(error)?.startsWith("SQLITE_CONSTRAINT") === true;
        span.set({ "db.query.text": wasCompiled ? text : textOf(texts.map(beforeQuotes)) });
        throw error;
      }
    });
  }

  /** Like `around`, for the last statement of the transaction. */
  end(
    type: "commit" | "rollback",
    run: (traceparent: string | undefined) => Promise<void>,
  ): Promise<void> {
    const last = () => this.around([{ sql: type }], run);
    return this.transaction?.around(last) ?? last();
  }
}

function attributesOf(operation: string) {
  return { "db.system.name": "sqlite", "db.operation.name": operation };
}

function operationOf({ sql }: Statement): string {
  // An unknown first word is a mistake, and may be a value.
  return categoryOf(sql) === undefined ? "SQL" : keywordOf(sql).toUpperCase();
}

function textOf(texts: readonly string[]): string {
  const shown = texts.slice(0, MAX_TEXTS).map(withoutValues).join("; ");
  return texts.length > MAX_TEXTS ? `${shown}; …` : shown;
}

/** In invalid SQL, a value may look like a name: `"Smith"`, or the end of `'O'Brien'`. */
function beforeQuotes(sql: string): string {
  return sql.replace(/["'`][^]*/, "…");
}
