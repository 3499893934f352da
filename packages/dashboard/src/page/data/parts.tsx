// The parts that several views of the data share: a table, an error, and a date.

import type { ComponentChildren, JSX } from "preact";
import { language, translated } from "../../language.ts";
import { ResponseError } from "../requests.ts";

const texts = translated(
  {
    noResponse: "The node does not respond.",
    forbidden: "You may not see this data.",
    unknownUser: "The application does not recognize you.",
    failed: "The request has failed.",
  },
  {
    noResponse: "节点没有响应。",
    forbidden: "你无权查看这些数据。",
    unknownUser: "应用无法识别你的身份。",
    failed: "请求失败。",
  },
);

type GridProps = {
  readonly label: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly ComponentChildren[])[];
  /** On a narrow screen, `cards` shows each row as a block, and `wide` scrolls sideways. */
  readonly layout?: "cards" | "wide";
};

export function Grid({ label, columns, rows, layout = "cards" }: GridProps): JSX.Element {
  return (
    // The keyboard can scroll only an element that takes the focus.
    <div class={`grid ${layout}`} role="group" aria-label={label} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((column, position) => (
              <th key={position} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <tr key={row}>
              {cells.map((cell, position) => (
                <td key={position} data-label={columns[position]}>
                  <div>{cell}</div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Shows why a request has failed, if it has. The messages of the server are always English. */
export function Failure({ error }: { readonly error: unknown }): JSX.Element | null {
  if (error === undefined) return null;
  const { noResponse, forbidden, unknownUser, failed } = texts();
  const response = error instanceof ResponseError ? error : undefined;
  const title = response && ({ 401: unknownUser, 403: forbidden }[response.status] ?? failed);
  return (
    <p role="alert" class="notice bad">
      <b>{title ?? noResponse}</b> <span lang="en">{response?.message}</span>
      <small lang="en">{response?.hint}</small>
    </p>
  );
}

/** Formats milliseconds since 1970 in the time zone of the browser. */
export function formatDate(timeMs: number): string {
  const options = { dateStyle: "medium", timeStyle: "medium", hour12: false } as const;
  return new Date(timeMs).toLocaleString(language.get(), options);
}

/** Formats a size from a few bytes to terabytes, with about three digits. */
export function formatSize(bytes: number): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const power = Math.max(
    0,
    units.findLastIndex((_unit, at) => bytes >= 1024 ** at),
  );
  const amount = bytes / 1024 ** power;
  return `${amount.toFixed(power > 0 && amount < 100 ? 1 : 0)} ${units[power]}`;
}
