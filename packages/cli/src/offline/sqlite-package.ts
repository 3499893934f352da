// Loads `@quorate/sqlite`, the only package that understands the database formats. It's an optional
// peer dependency, so we only load it when the data actually contains a database.

import { messageOf, QuorateError } from "@quorate/contracts";

export async function importSqlite() {
  try {
    const { inspectDatabase, PageFile, replay } = await import("@quorate/sqlite/offline/internal");
    return { inspectDatabase, PageFile, replay };
  } catch (cause) {
    throw new QuorateError({
      code: "QUORATE_RUNTIME_UNSUPPORTED",
      message:
        "the @quorate/sqlite package is required to read a SQLite " +
        `database: ${messageOf(cause)}`,
      hint:
        "Run `npx quorate` from your application's directory, or install @quorate/sqlite " +
        "alongside @quorate/cli.",
      cause,
    });
  }
}
