// Components and formatters shared by the data tabs: tables, long values, error notices and dates.

import type { ComponentChildren, JSX } from "preact";
import { language, translated } from "../../language.ts";
import { ResponseError } from "../requests.ts";

/** Values longer than this are collapsed so that they don't push other rows off the screen. */
export const UNFOLDED_LENGTH: number = 160;

const texts = translated(
  {
    noResponse: "The node isn't responding.",
    forbidden: "You don't have access to this data.",
    unknownUser: "The application doesn't recognize you.",
    failed: "The request failed.",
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
  /** Identifies each row, so that an unfolded cell moves with it. Defaults to its position. */
  readonly rowKeys?: readonly string[] | undefined;
  /** On narrow screens, `cards` stacks each row as a block, while `wide` scrolls horizontally. */
  readonly layout?: "cards" | "wide";
};

export function Grid({ label, columns, rows, rowKeys, layout = "cards" }: GridProps): JSX.Element {
  return (
    // Make the container focusable so that it can be scrolled with the keyboard.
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
            <tr key={rowKeys?.[row] ?? row}>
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

/** Shows a key or value. If it's long, only the start is shown until it's unfolded. */
export function Folded({ text }: { readonly text: string }): JSX.Element {
  if (text.length <= UNFOLDED_LENGTH) return <code>{text}</code>;
  return (
    <details>
      <summary>
        <code>{text.slice(0, UNFOLDED_LENGTH / 2)}…</code>
      </summary>
      <code>{text}</code>
    </details>
  );
}

/**
 * Shows a failed request's error, if there is one. Messages from the server are always in English.
 */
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

/** Formats a Unix timestamp (in milliseconds) in the browser's time zone. */
export function formatDate(timeMs: number): string {
  const options = { dateStyle: "medium", timeStyle: "medium", hour12: false } as const;
  return new Date(timeMs).toLocaleString(language.get(), options);
}
