// The Tables tab, which shows the keys and values in any of the state's tables.

import { bytesText } from "@quorate/contracts/internal";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { formatCount, formatDuration, formatNumber } from "../../format.ts";
import { translated } from "../../language.ts";
import { type Freshness, Listing } from "./listing.tsx";
import { Failure, Folded, UNFOLDED_LENGTH } from "./parts.tsx";
import { type Contents, tabTexts } from "./tabs.tsx";
import { readPath, useJson } from "./use-json.ts";

/** The result of the built-in `quorate.rows` query. */
type RowsPage = { readonly keys: number; readonly rows: readonly Row[]; readonly next?: string };
type Row = {
  readonly key: string;
  readonly preview?: string;
  readonly sizeBytes: number;
  readonly remainingMs?: number;
};

const texts = translated(
  {
    columns: ["Key", "Value", "Size", "Expires in"],
    keys: (count: number) => `${formatCount(count, "key")} in this table`,
    empty: "This table is empty.",
    large: "large value",
    tooLarge: "too large to show",
    hidden: (count: number) =>
      `${formatCount(count, "table")} hidden. A table requires the admin role unless it's in ` +
      "`publishedTables`, and any `authorize` option must allow the `changes` action.",
  },
  {
    columns: ["键", "值", "大小", "剩余有效期"],
    keys: (count) => `此表共有 ${formatNumber(count)} 个键`,
    empty: "此表为空。",
    large: "较大的值",
    tooLarge: "值过大，无法显示",
    hidden: (count) =>
      `已隐藏 ${count} 张表。未列入 publishedTables 的表需要 admin 角色；` +
      "如果设置了 authorize 选项，它还须允许 changes 操作。",
  },
);

export function Tables({ tables, hiddenTables, isCurrent }: Contents & Freshness): JSX.Element {
  const [chosen, choose] = useState<string>();
  const table = tables.find((name) => name === chosen) ?? tables[0];
  return (
    <>
      {hiddenTables > 0 && <p class="notice warning">{texts().hidden(hiddenTables)}</p>}
      {table !== undefined && (
        <>
          <div class="row choices" role="group" aria-label={tabTexts().tables}>
            {tables.map((name) => (
              <button key={name} aria-pressed={name === table} onClick={() => choose(name)}>
                {labelOf(name)}
              </button>
            ))}
          </div>
          <Listing<RowsPage>
            key={table}
            query="quorate/rows"
            input={{ table }}
            label={labelOf(table)}
            columns={texts().columns}
            rowsOf={({ rows }) => rows.map((row) => cellsOf(table, row))}
            keysOf={({ rows }) => rows.map(({ key }) => key)}
            summaryOf={({ keys }) => texts().keys(keys)}
            empty={texts().empty}
            isCurrent={isCurrent}
          />
        </>
      )}
    </>
  );
}

/** Shortens a path such as `counters.counters`, where a table is named after its definition. */
function labelOf(path: string): string {
  return path.replace(/^(.+)\.\1$/, "$1");
}

function cellsOf(table: string, row: Row) {
  const { key, preview, sizeBytes, remainingMs } = row;
  const isWhole = preview !== undefined && !preview.endsWith("…");
  return [
    <Folded key={key} text={key === "" ? '""' : key} />,
    isWhole ? <Folded text={preview} /> : <LongValue table={table} row={row} />,
    bytesText(sizeBytes),
    remainingMs === undefined ? "" : formatDuration(remainingMs),
  ];
}

/** A value that the listing only has the start of. The rest is loaded while it's unfolded. */
function LongValue({ table, row }: { readonly table: string; readonly row: Row }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const path = isOpen ? readPath("quorate/rows", { table, key: row.key }) : undefined;
  const { body, error } = useJson<{ result: RowsPage }>(path, 5000);
  const [whole] = body?.result.rows ?? [];
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <code>{row.preview?.slice(0, UNFOLDED_LENGTH / 2) ?? texts().large}…</code>
      </summary>
      <code>{whole === undefined ? row.preview : (whole.preview ?? texts().tooLarge)}</code>
      <Failure error={error} />
    </details>
  );
}
