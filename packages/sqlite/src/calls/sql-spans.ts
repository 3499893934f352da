// Creates tracing spans for statements and transactions, following OpenTelemetry's semantic
// conventions for databases.

import { codeOf } from "@quorate/contracts";
import { batchName, isTracing, Span, type TracedNode } from "@quorate/state/internal";
import { categoryOf } from "../sql/categories.ts";
import { keywordOf, type Statement } from "../sql/statement.ts";
import { withoutValues } from "../sql/without-values.ts";

/**
 * Extracts the table name from a simple statement. Only the text before the first value is
 * searched.
 */
const TABLE =
  /^(?:update(?: or \w+)?|[\w ]+? into|(?:select|delete)(?:[\w ,.*()]|"\w+")*? from) "?(\w+)/i;
const MAX_TEXTS = 10;

/** Creates spans for a database or for a single transaction. */
export class SqlSpans {
  /**
   * The parent span for statements. Undefined outside a transaction, or if there's no OpenTelemetry
   * SDK.
   */
  readonly transaction: Span | undefined;
  readonly #node: TracedNode;

  constructor(node: TracedNode, transaction?: Span) {
    this.#node = node;
    this.transaction = transaction;
  }

  /** Starts a transaction span, which stays open until `end` is called on the returned object. */
  begin(): SqlSpans {
    if (!isTracing()) return this;
    const attributes = attributesOf("TRANSACTION");
    const node = this.#node;
    return new SqlSpans(node, new Span("TRANSACTION", { kind: "client", attributes, node }));
  }

  /**
   * Calls `run` inside a span for the given statements. `run` receives a `traceparent` so that the
   * leader can continue the trace.
   */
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

  /** Like `around`, but for the final commit or rollback. Also ends the transaction span. */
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
  // If the first word isn't a known keyword, the SQL is invalid and the word could be user data, so
  // keep it out of the trace.
  return categoryOf(sql) === undefined ? "SQL" : keywordOf(sql).toUpperCase();
}

function textOf(texts: readonly string[]): string {
  const shown = texts.slice(0, MAX_TEXTS).map(withoutValues).join("; ");
  return texts.length > MAX_TEXTS ? `${shown}; …` : shown;
}

/**
 * Truncates SQL at the first quote. In invalid SQL, a value can be mistaken for an identifier and
 * leak into the trace, as with `"Smith"` or the end of `'O'Brien'`.
 */
function beforeQuotes(sql: string): string {
  return sql.replace(/["'`][^]*/, "…");
}
