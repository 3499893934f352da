// A plain database node that doesn't run a third-party tool. It serves Hrana and the admin API on
// `PORT`, without authentication.

import { serve } from "@quorate/server";
import { openDatabase } from "@quorate/sqlite";
import { hrana } from "@quorate/sqlite/hrana";

// Use a long election timeout. On an overloaded host, spurious elections would abort the tool's
// transactions.
const db = await openDatabase({ raft: { electionTimeoutMs: [2000, 4000] } });
await serve(db, { http: Number(process.env["PORT"]), access: "open", routes: hrana(db) });
await db.ready();
console.log("listening");
