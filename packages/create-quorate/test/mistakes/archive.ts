// Mistakes that authors of an archive make, as edits of the template.

import { DISK, type Mistake, SYNC } from "./mistake.ts";

export const archiveMistakes: readonly Mistake[] = [
  {
    mistake: "never syncs an object",
    edits: [["src/index.ts", "await file.sync().catch(fail);", ""]],
    law: SYNC,
    rule: "resolved without calling fsync",
  },
  {
    mistake: "syncs before each write instead of after the last",
    edits: [
      ["src/index.ts", "await file.sync().catch(fail);", ""],
      [
        "src/index.ts",
        "await file.appendFile(",
        "await file.sync().catch(fail); await file.appendFile(",
      ],
    ],
    law: SYNC,
    rule: "discarded unflushed writes to a+1",
  },
  {
    mistake: "ends a listing at a deleted object",
    edits: [["src/index.ts", ".catch(ignoreAbsence)", ""]],
    law: "deleted concurrently",
    rule: "yields or skips an object that's deleted",
  },
  {
    mistake: "takes an unreadable directory for an empty one",
    edits: [
      ["src/index.ts", "readdir(directory).catch(fail)", "readdir(directory).catch(() => [])"],
    ],
    law: DISK,
    rule: "never mistaken for missing or corrupt data",
  },
  {
    mistake: "stops reading the chunks at their size",
    edits: [
      ["src/index.ts", "chunks, { signal }) {", "chunks, { signal, sizeBytes }) {"],
      [
        "src/index.ts",
        "await file.appendFile(chunk).catch(fail);",
        "await file.appendFile(chunk); if ((await file.stat()).size >= sizeBytes) break;",
      ],
    ],
    law: "after the last byte",
    rule: "reads the chunk iterator to the end",
  },
  {
    mistake: "leaves a file open",
    edits: [
      ["src/index.ts", "{ createReadStream }", "{ createReadStream, openSync }"],
      ["src/index.ts", "yield* createReadStream(", 'openSync(path, "r"); yield* createReadStream('],
    ],
    law: "don't leak file descriptors",
    rule: "doesn't leak files or sockets",
  },
  {
    mistake: "lists only the first page",
    edits: [["src/index.ts", "keys.toSorted()", "keys.toSorted().slice(0, 1000)"]],
    law: "a long listing",
    rule: "got 1000 elements, expected 1003",
  },
];
