// A paginated list of query results that refreshes automatically and can be filtered by name
// prefix.

import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { translated } from "../../language.ts";
import { Failure, Grid } from "./parts.tsx";
import { readPath, useJson } from "./use-json.ts";

const texts = translated(
  {
    prefix: "Prefix",
    previous: "Previous",
    next: "Next",
    loading: "Loading …",
    noMatch: "No matches for this prefix.",
    pastEnd: "This page is now empty.",
    unknown: "Not known yet.",
  },
  {
    prefix: "前缀",
    previous: "上一页",
    next: "下一页",
    loading: "正在加载……",
    noMatch: "没有以此前缀开头的名称。",
    pastEnd: "这一页已经没有内容。",
    unknown: "尚无法确定。",
  },
);

export type Freshness = {
  /**
   * False if the node's replica may be missing data. In that case the list doesn't show a count or
   * claim to be empty, because that could lead an operator to restore a backup over intact data.
   */
  readonly isCurrent: boolean;
};

export type DefinitionProps = Freshness & { readonly definition: string };

type Props<Page> = Freshness & {
  /** The definition name and query name, such as `locks/list`. */
  readonly query: string;
  /** The query's input, apart from `prefix` and `after`. */
  readonly input: object;
  readonly label: string;
  readonly columns: readonly string[];
  readonly rowsOf: (page: Page) => readonly (readonly ComponentChildren[])[];
  /** Identifies each row. Only needed if cells have state, such as being unfolded. */
  readonly keysOf?: (page: Page) => readonly string[];
  readonly summaryOf?: (page: Page) => string;
  /** The text to show when the list is empty. */
  readonly empty: string;
};

export function Listing<Page extends { readonly next?: string }>(props: Props<Page>): JSX.Element {
  const { query, label, columns, rowsOf, keysOf, summaryOf, empty, isCurrent } = props;
  // `cursors` holds the `after` value for each page from the second up to the current one.
  const [{ prefix, cursors }, setPlace] = useState({ prefix: "", cursors: [] as string[] });
  const input = { ...props.input, prefix, after: cursors.at(-1) };
  const { body, error } = useJson<{ result: Page }>(readPath(query, input));
  const page = body?.result;
  const rows = page === undefined ? [] : rowsOf(page);
  const next = page?.next;
  const noMatch = prefix === "" ? empty : texts().noMatch;
  const noEntries = cursors.length > 0 ? texts().pastEnd : noMatch;
  const noRows = isCurrent ? noEntries : texts().unknown;
  return (
    <>
      <div class="row">
        <label>
          {texts().prefix}{" "}
          <input
            type="search"
            spellcheck={false}
            autocapitalize="off"
            value={prefix}
            onInput={({ currentTarget }) => setPlace({ prefix: currentTarget.value, cursors: [] })}
          />
        </label>
        <span class="soft push">{page && isCurrent && summaryOf?.(page)}</span>
        <div class="row">
          {/* A `disabled` button would lose focus while the next page loads. */}
          <button
            aria-disabled={cursors.length === 0}
            onClick={() => setPlace({ prefix, cursors: cursors.slice(0, -1) })}
          >
            {texts().previous}
          </button>
          <button
            aria-disabled={next === undefined}
            onClick={() => next !== undefined && setPlace({ prefix, cursors: [...cursors, next] })}
          >
            {texts().next}
          </button>
        </div>
      </div>
      <Failure error={error} />
      {rows.length > 0 && (
        <Grid label={label} columns={columns} rows={rows} rowKeys={page && keysOf?.(page)} />
      )}
      {rows.length === 0 && error === undefined && (
        <p class="soft">{page === undefined ? texts().loading : noRows}</p>
      )}
    </>
  );
}
