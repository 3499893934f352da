// Mistakes that authors of an archive make, as edits of the template.

import { DISK, type Mistake, SYNC } from "./mistake.ts";

export const archiveMistakes: readonly Mistake[] = [
  {
    mistake: "never syncs an object",
    edits: [["src/index.ts", "await file.sync().catch(fail);", ""]],
    law: SYNC,
    rule: "wrote to a file, and resolved without a sync",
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
    rule: "undid the unsynced writes to a+1",
  },
  {
    mistake: "ends a listing at a deleted object",
    edits: [["src/index.ts", ".catch(ignoreAbsence)", ""]],
    law: "deleted meanwhile",
    rule: "list yields or omits an object that is deleted meanwhile",
  },
  {
    mistake: "takes an unreadable directory for an empty one",
    edits: [
      ["src/index.ts", "readdir(directory).catch(fail)", "readdir(directory).catch(() => [])"],
    ],
    law: DISK,
    rule: "never taken for missing or corrupted data",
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
    rule: "put reads the chunks to their end",
  },
  {
    mistake: "leaves a file open",
    edits: [
      ["src/index.ts", "{ createReadStream }", "{ createReadStream, openSync }"],
      ["src/index.ts", "yield* createReadStream(", 'openSync(path, "r"); yield* createReadStream('],
    ],
    law: "release their files",
    rule: "leaves no file or socket open",
  },
  {
    mistake: "lists only the first page",
    edits: [["src/index.ts", "keys.toSorted()", "keys.toSorted().slice(0, 1000)"]],
    law: "a long listing",
    rule: "got 1000 elements, expected 1003",
  },
];
