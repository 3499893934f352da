// Mistakes that authors of a storage make, as edits of the template.

import { DISK, KILL, type Mistake, SYNC } from "./mistake.ts";

const LOG = "src/log-storage.ts";
const APPEND = "await file.appendFile(lineOf(changes));";
const REPLACE =
  "await whenDescriptorIsFree(() => replaceFile(path, Buffer.concat(lines)), neverAborted);";
const LOG_SYNC = "await sync(file.fd);";

export const storageMistakes: readonly Mistake[] = [
  {
    mistake: "writes behind",
    edits: [
      [LOG, "let lineCount = 1;", "let lineCount = 1; let waiting = '';"],
      [LOG, APPEND, "waiting += lineOf(changes);"],
      [LOG, REPLACE, `${REPLACE} waiting = "";`],
      [LOG, "async close() {", "async close() { await file?.appendFile(waiting);"],
    ],
    law: KILL,
    rule: "only resolves once its data is durable",
  },
  {
    mistake: "stores a batch that is not atomic",
    edits: [
      [
        LOG,
        APPEND,
        `for (const change of changes) {
          if ("write" in change) {
            await file.appendFile(lineOf([{ write: { ...change.write, entries: [] } }]));
            await file.appendFile(lineOf([{ write: { entries: change.write.entries } }]));
          } else await file.appendFile(lineOf([change]));
        }`,
      ],
    ],
    law: KILL,
    rule: "applied completely or not at all",
  },
  {
    mistake: "swallows the error of a write",
    edits: [[LOG, APPEND, "await file.appendFile(lineOf(changes)).catch(() => {});"]],
    law: DISK,
    rule: "lost after an I/O error in appendFile()",
  },
  {
    mistake: "takes an unreadable file for a missing one",
    edits: [["src/disk.ts", 'error.code === "ENOENT"', "error.code !== undefined"]],
    law: DISK,
    rule: "never mistaken for missing or corrupt data",
  },
  {
    mistake: "retries a failed sync",
    edits: [[LOG, LOG_SYNC, "const { fd } = file; await sync(fd).catch(() => sync(fd));"]],
    law: SYNC,
    rule: "resolved even though its fsync failed",
  },
  {
    mistake: "replaces its log at a start without a sync",
    edits: [
      [LOG, "open, readdir }", "open, readdir, rename, writeFile }"],
      [LOG, "file = undefined;", "const flush = file !== undefined; file = undefined;"],
      [
        LOG,
        REPLACE,
        `await writeFile(path + ".new", Buffer.concat(lines), { flush });
        await rename(path + ".new", path);`,
      ],
    ],
    law: SYNC,
    rule: "discarded unflushed writes to raft-log.journal",
  },
  {
    mistake: "syncs before its last write",
    edits: [
      [LOG, APPEND, "await file.appendFile(lineOf(changes).slice(0, -1));"],
      [LOG, LOG_SYNC, `${LOG_SYNC} await file.appendFile("\\n");`],
    ],
    law: SYNC,
    rule: "discarded unflushed writes to raft-log.journal",
  },
  {
    mistake: "syncs a snapshot only after its rename",
    edits: [
      ["src/disk.ts", "await rename(`${path}.new`, path);", ""],
      [
        "src/disk.ts",
        "await sync(file.fd);",
        'await rename(path + ".new", path); await sync(file.fd);',
      ],
    ],
    law: `journalSnapshotStore .* ${SYNC}`,
    rule: "discarded unflushed writes to snapshot",
  },
  {
    mistake: "stores a Buffer as the result of its toJSON",
    edits: [[LOG, "const original = this[key];", "const original = value;"]],
    law: "accepts a Buffer as entry data",
    rule: "data: got [object Object], expected [1 2 255]",
  },
  {
    mistake: "appends behind an interrupted write",
    edits: [
      [
        LOG,
        "await rewrite(content);\n      return content;",
        'file = await open(path, "a"); return content;',
      ],
      [LOG, "String(lineCount)", "String(0)"],
    ],
    law: KILL,
    rule: "persists new writes after recovering",
  },
  {
    mistake: "overwrites its snapshot in place",
    edits: [
      ["src/snapshot-store.ts", "{ mkdir, rm }", "{ mkdir, rm, writeFile }"],
      ["src/snapshot-store.ts", "=> replaceFile(", "=> writeFile("],
    ],
    law: `journalSnapshotStore .* ${KILL}`,
    rule: "reopened after a SIGKILL halfway through writeFile",
  },
  {
    mistake: "takes a lock that other processes do not see",
    edits: [["src/lock.ts", "new DatabaseSync(path)", "new DatabaseSync(path + process.pid)"]],
    law: "the lock excludes other processes",
    rule: "another process holds the lock rejects with QUORATE_DATA_LOCKED",
  },
  {
    mistake: "goes on writing to a large file that it has replaced",
    edits: [
      [
        LOG,
        "await file?.close();\n    //",
        `const old = file;
        const isLarge = old !== undefined && (await old.stat()).size > 2 ** 20;
        if (!isLarge) await old?.close(); //`,
      ],
      [LOG, "file = await when", "file = isLarge ? old : await when"],
    ],
    law: "a multi-megabyte log",
    rule: "without losing later writes",
  },
  {
    mistake: "takes older corruption for an interrupted write",
    edits: [
      [
        LOG,
        "if (lines.length >= minLines)",
        `const torn = lines.map(String).findIndex((l) => !l.startsWith(checksumOf(l.slice(9))));
        if (torn !== -1) lines.length = torn;
        if (lines.length >= minLines)`,
      ],
    ],
    law: "after a kill, a flipped bit",
    rule: "only the last write is treated as torn",
  },
  {
    mistake: "reads a snapshot later than it opens it",
    edits: [
      [
        "src/snapshot-store.ts",
        "latest && readerOf(latest)",
        `latest && {
          ...readerOf(latest),
          read: async (at, size) => readerOf((await readSnapshot(path)) ?? latest).read(at, size),
        }`,
      ],
    ],
    law: "before their first read",
    rule: "can read a snapshot that was replaced",
  },
  {
    mistake: "takes all blocks of a snapshot for equally long",
    edits: [
      [
        "src/snapshot-store.ts",
        "void blocks.push(block)",
        "void blocks.push(block.subarray(0, blocks[0]?.length))",
      ],
    ],
    law: "chunks of varying sizes",
    rule: "accepts chunks of varying sizes",
  },
];
