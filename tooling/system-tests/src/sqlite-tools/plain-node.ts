// A node without a tool. It serves Hrana and the routes for operators at `PORT`, to every caller.

import { serve } from "@quorate/server";
import { openDatabase } from "@quorate/sqlite";
import { hrana } from "@quorate/sqlite/hrana";

// On a busy machine, a short timeout would cause elections, which end the transactions of a tool.
const db = await openDatabase({ raft: { electionTimeoutMs: [2000, 4000] } });
await serve(db, { http: Number(process.env["PORT"]), access: "open", routes: hrana(db) });
await db.ready();
console.log("listening");
