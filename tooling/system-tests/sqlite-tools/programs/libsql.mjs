// The package `libsql` as a client of Hrana. This process is no node.
import Database from "libsql";

export function select({ url, authToken, sql, values }) {
  const database = new Database(url, { authToken });
  const rows = database.prepare(sql).all(values);
  database.close();
  return rows;
}
