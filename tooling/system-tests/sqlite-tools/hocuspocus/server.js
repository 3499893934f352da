// Runs Hocuspocus with its SQLite extension. The trigger and the recorder are only there so that
// the test can check which edits were stored.
import { appendFileSync } from "node:fs";
import { SQLite, schema } from "@hocuspocus/extension-sqlite";
import { Server } from "@hocuspocus/server";

const keepVersions = `
  create table if not exists versions (id integer primary key, data blob);
  create trigger if not exists keep_version before insert on documents
  begin insert into versions (data) values (new.data); end`;

let lastEdit;
const recorder = {
  async onStoreDocument({ document }) {
    lastEdit = document.getArray("edits").toArray().at(-1);
  },
  async afterStoreDocument() {
    appendFileSync(process.env.STORED_EDITS_FILE, `${lastEdit}\n`);
  },
};

const database = process.env.QUORATE_DATABASE;
await new Server({
  address: "127.0.0.1",
  port: Number(process.env.PORT),
  quiet: true,
  // Longer than the interval between edits, so that a write is pending when a fault is injected.
  debounce: 200,
  maxDebounce: 200,
  extensions: [recorder, new SQLite({ database, schema: `${schema}; ${keepVersions}` })],
}).listen();
