// Only `@quorate/sqlite` reads the formats of a database. It is an optional peer, so it is loaded
// only for data that has a database.

import { messageOf, QuorateError } from "@quorate/contracts";

export async function importSqlite() {
  try {
    const { inspectDatabase, PageFile, replay } = await import("@quorate/sqlite/offline/internal");
    return { inspectDatabase, PageFile, replay };
  } catch (cause) {
    throw new QuorateError({
      code: "QUORATE_RUNTIME_UNSUPPORTED",
      message: `a SQLite database needs the package @quorate/sqlite: ${messageOf(cause)}`,
      hint: "Run npx quorate in your application, or install @quorate/sqlite beside @quorate/cli.",
      cause,
    });
  }
}
