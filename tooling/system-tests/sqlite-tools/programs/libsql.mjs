// Uses the `libsql` package as a Hrana client. This process isn't a cluster member.
import Database from "libsql";

export function select({ url, authToken, sql, values }) {
  const database = new Database(url, { authToken });
  const rows = database.prepare(sql).all(values);
  database.close();
  return rows;
}
