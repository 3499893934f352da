// Prints the edits contained in each stored version of the document, in commit order.
import Database from "@quorate/better-sqlite3";
import { applyUpdate, Doc } from "yjs";

const db = new Database(process.env.QUORATE_DATABASE, { readonly: true });
const rows = db.prepare("select data from versions order by id").all();
const versions = rows.map(({ data }) => {
  const document = new Doc();
  applyUpdate(document, data);
  return document.getArray("edits").toArray();
});
console.log(JSON.stringify(versions));
db.close();
