// A live list that a query returns in pages, with a field for the prefix of its names.

import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { translated } from "../../language.ts";
import { Failure, Grid } from "./parts.tsx";
import { useJson } from "./use-json.ts";

const texts = translated(
  {
    prefix: "Prefix",
    previous: "Previous",
    next: "Next",
    loading: "Loading …",
    noMatch: "No name begins with this prefix.",
    pastEnd: "This page has no entries any more.",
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
   * False if the node's copy may lack data. The list then states no count and no "empty", which
   * could lead an operator to restore a backup over intact data.
   */
  readonly isCurrent: boolean;
};

type Props<Page> = Freshness & {
  /** The definition and the query, such as `locks/list`. */
  readonly query: string;
  /** The input of the query, besides `prefix` and `after`. */
  readonly input: object;
  readonly label: string;
  readonly columns: readonly string[];
  readonly rowsOf: (page: Page) => readonly (readonly ComponentChildren[])[];
  readonly summaryOf?: (page: Page) => string;
  /** The text for a list without entries. */
  readonly empty: string;
};

export function Listing<Page extends { readonly next?: string }>(props: Props<Page>): JSX.Element {
  const { query, label, columns, rowsOf, summaryOf, empty, isCurrent } = props;
  // `cursors` has the `after` of each page up to the open page, except for the first page.
  const [{ prefix, cursors }, setPlace] = useState({ prefix: "", cursors: [] as string[] });
  const input = JSON.stringify({ ...props.input, prefix, after: cursors.at(-1) });
  // A stale read works on any node, even without a leader.
  const parameters = new URLSearchParams({ consistency: "stale", input });
  const { body, error } = useJson<{ result: Page }>(`v1/read/${query}?${parameters}`);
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
          {/* A button with `disabled` would lose the focus while the next page loads. */}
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
      {rows.length > 0 && <Grid label={label} columns={columns} rows={rows} />}
      {rows.length === 0 && error === undefined && (
        <p class="soft">{page === undefined ? texts().loading : noRows}</p>
      )}
    </>
  );
}
