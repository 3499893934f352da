// The SQL tab, which runs a read-only statement against this node's copy of the database.

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { formatCount } from "../../format.ts";
import { translated } from "../../language.ts";
import { request } from "../requests.ts";
import { Failure, Folded, formatDate, Grid } from "./parts.tsx";
import type { Loaded } from "./use-json.ts";

/** The response body of `POST /v1/data/sql`. */
type Inspection = {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | null)[])[];
  readonly hasMore: boolean;
};
type Run = Loaded<Inspection> & { readonly isRunning?: boolean; readonly timeMs?: number };

/**
 * Longer than the node's own time limit, so that we get the node's error instead of timing out
 * first.
 */
const TIMEOUT_MS = 30_000;

/** Kept outside the component, which is unmounted when the user switches tabs. */
let sql: string = "select name, type, sql from sqlite_schema order by name";

const texts = translated(
  {
    needsAdmin: (role: string) =>
      `SQL requires the admin role, but your token has the ${role} role. ` +
      "Sign out to enter another token.",
    statement: "Statement",
    run: "Run",
    running: "Running …",
    limits: "Or press Ctrl+Enter. Statements are read-only and limited to one second.",
    result: "Result",
    rows: (count: number) => formatCount(count, "row"),
    firstRows: (count: number) => `First ${formatCount(count, "row")} only`,
  },
  {
    needsAdmin: (role) =>
      `运行 SQL 需要 admin 角色，而你的令牌是 ${role} 角色。请退出登录，再输入其他令牌。`,
    statement: "语句",
    run: "运行",
    running: "正在运行……",
    limits: "也可按 Ctrl+Enter。语句只能读取数据，最多运行一秒。",
    result: "结果",
    rows: (count) => `${count} 行`,
    firstRows: (count) => `仅显示前 ${count} 行`,
  },
);

export function Sql({ role }: { readonly role: string }): JSX.Element {
  const [run, setRun] = useState<Run>({});
  if (role !== "admin") return <p class="notice warning">{texts().needsAdmin(role)}</p>;
  const submit = (event: Event): void => {
    event.preventDefault();
    if (run.isRunning) return;
    setRun({ isRunning: true });
    inspect().then(
      (body) => setRun({ body, timeMs: Date.now() }),
      (error: unknown) => setRun({ error }),
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) submit(event);
  };
  return (
    <>
      <form onSubmit={submit}>
        <textarea
          aria-label={texts().statement}
          rows={4}
          spellcheck={false}
          autocapitalize="off"
          value={sql}
          onInput={({ currentTarget }) => {
            sql = currentTarget.value;
          }}
          onKeyDown={onKeyDown}
        />
        <div class="row">
          <button class="primary">{texts().run}</button>
          <span class="soft push">{texts().limits}</span>
          <span role="status">{describeRun(run)}</span>
        </div>
      </form>
      <Failure error={run.error} />
      {run.body && (
        <Grid
          layout="wide"
          label={texts().result}
          columns={run.body.columns}
          rows={run.body.rows.map((row) => row.map(cellOf))}
        />
      )}
    </>
  );
}

async function inspect(): Promise<Inspection> {
  const response = await request("v1/data/sql", "POST", { json: { sql }, timeoutMs: TIMEOUT_MS });
  return response.json();
}

function describeRun({ isRunning, body, timeMs = 0 }: Run): string {
  if (body === undefined) return isRunning ? texts().running : "";
  const describeCount = body.hasMore ? texts().firstRows : texts().rows;
  return `${describeCount(body.rows.length)} · ${formatDate(timeMs)}`;
}

function cellOf(value: string | null): JSX.Element {
  return value === null ? <i class="soft">NULL</i> : <Folded text={value} />;
}
