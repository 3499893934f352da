// The tables of the documents have every option with its default, and no others.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { listOptions } from "../../src/config/read.ts";

type Row = { readonly keys: readonly string[]; readonly defaults: string; readonly text: string };

/** The rows of all tables that have the columns `key` or `option`, and `default`. */
function rowsOf(document: string): readonly Row[] {
  // A row without a key continues the one above.
  const text = readFileSync(new URL(document, import.meta.url), "utf8").replaceAll("|\n| | ", "");
  const tables = text.matchAll(/^\| (?:key|option) .*\| default \|.*\n.*\n((?:\|.*\n)+)/gm);
  return [...tables].flatMap(([, rows = ""]) => rows.trim().split("\n").map(rowOf));
}

function rowOf(text: string): Row {
  const [names = "", defaults = ""] = text.slice(2).split(" | ");
  const keys = [...names.matchAll(/`([\w.]+)`/g)].map(([, key = ""]) => key);
  // `listen.peer`, `.http` is short for listen.peer and listen.http.
  const group = keys[0]?.split(".")[0] ?? "";
  return { keys: keys.map((key) => (key.startsWith(".") ? group + key : key)), defaults, text };
}

const rows = [
  ...rowsOf("../../../../apps/counter/README.md"),
  ...rowsOf("../../../../apps/counter/LIMITS.md"),
];
// The README refers to this table for snapshots.… and limits.….
const nodeRows = rowsOf("../../../node/README.md").filter(({ text }) =>
  /^\| `(snapshots|limits)\./.test(text),
);

const options = listOptions().map(({ path, option }) => {
  const key = path.join(".");
  const row = [...rows, ...nodeRows].find(({ keys }) => keys.includes(key));
  return {
    key,
    name: path.at(-1),
    parent: path.slice(0, -1).join("."),
    row,
    value: option.default,
  };
});

test.each(options.filter(({ row }) => row === undefined))(
  "$key is in the row of $parent",
  ({ name, parent, value }) => {
    const shown = value === undefined ? `"${name}":` : `"${name}":${JSON.stringify(value)}`;
    const around = rows.filter(({ keys }) =>
      keys.some((key) => parent === key || parent.startsWith(`${key}.`)),
    );
    expect(around.map(({ text }) => text).join("\n")).toContain(shown);
  },
);

test.each(options.filter(({ row, value }) => row !== undefined && value !== undefined))(
  "$key has the default $value in its row",
  ({ key, row, value }) => {
    const shown = JSON.parse(`[${row?.defaults.replaceAll(/`| ms/g, "")}]`) as readonly unknown[];
    expect(shown[shown.length === 1 ? 0 : (row?.keys.indexOf(key) ?? 0)]).toEqual(value);
  },
);

test("the tables have no other keys", () => {
  const known = options.flatMap(({ key, parent }) => [key, parent]);
  expect(rows.flatMap(({ keys }) => keys).filter((key) => !known.includes(key))).toEqual([]);
});
