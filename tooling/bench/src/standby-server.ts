// An ordinary better-sqlite3 application, which answers every HTTP request by running a query. The
// takeover benchmarks run it with the preload.
import { createServer } from "node:http";
import { createRequire } from "node:module";

// Borrow the driver's copy of better-sqlite3. With `--against`, this file runs in another commit's
// workspace, where only that commit's dependencies are installed.
const driver = new URL("../../../packages/better-sqlite3/package.json", import.meta.url);
const Database = createRequire(driver)("better-sqlite3");

const db = new Database(process.env["QUORATE_DATABASE"]);
db.exec("create table if not exists notes (text)");
const countNotes = db.prepare("select count(*) from notes").pluck();

const server = createServer((_request, response) => response.end(String(countNotes.get())));
server.listen(Number(process.env["PORT"]), "127.0.0.1");
