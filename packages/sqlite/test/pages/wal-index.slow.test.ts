// Real SQLite must find the frames that the engine adds to the WAL index, and no undone frame. The
// first block of the index ends after 4062 frames, and the second after 8158.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { seedOfRun } from "@quorate/repo/seeds";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, it, onTestFinished, vi } from "vitest";
import { checksumsPath, databasePath } from "../../src/pages/file-names.ts";
import { PAGE_BYTES, setJournalMode } from "../../src/pages/page.ts";
import { DatabaseFiles, NewFrames } from "../../src/wal/database-files.ts";
import { Chance } from "../simulation/chance.ts";

const ROWS = 40;
const MARK = "mark:00000";

/** A database with one row in each leaf page. A frame overwrites the mark of one row. */
class MarkedRows {
  readonly files: DatabaseFiles;
  readonly connection: DatabaseSync;
  /** The row and the mark of each frame. */
  frames: { readonly row: number; readonly mark: number }[] = [];
  readonly #leaves: readonly { readonly pageNumber: number; readonly page: Buffer }[];
  readonly #pageCount: number;
  readonly #chance = new Chance(seedOfRun());
  #lastMark = 0;

  constructor() {
    const name = { directory: temporaryDirectory(), generation: 0 };
    const bytes = newDatabase(join(name.directory, "source.sqlite"));
    writeFileSync(databasePath(name), bytes);
    writeFileSync(checksumsPath(name), "");
    this.#pageCount = bytes.length / PAGE_BYTES;
    this.#leaves = Array.from({ length: ROWS }, (_, row) => {
      const at = Math.floor(bytes.lastIndexOf(`${MARK} row ${row};`) / PAGE_BYTES);
      return { pageNumber: at + 1, page: bytes.subarray(at * PAGE_BYTES, (at + 1) * PAGE_BYTES) };
    });
    this.files = new DatabaseFiles(name);
    this.connection = this.files.connect({});
    this.connection.exec("pragma synchronous = off; pragma wal_autocheckpoint = 0");
    onTestFinished(() => {
      this.connection.close();
      this.files.close();
    });
  }

  /** Adds frames of random rows after the first `after` frames, and so undoes all later ones. */
  add({ after, upTo }: { readonly after: number; readonly upTo: number }): void {
    const added = Array.from({ length: upTo - after }, () => {
      return { row: this.#chance.between(0, ROWS - 1), mark: (this.#lastMark += 1) };
    });
    const pageNumbers = Uint32Array.from(added, ({ row }) => this.#leaves[row]?.pageNumber ?? 0);
    const frames = new NewFrames(pageNumbers);
    for (const [position, { row, mark }] of added.entries()) {
      const page = this.#leaves[row]?.page ?? Buffer.alloc(0);
      frames.page(position).set(page);
      frames.page(position).set(Buffer.from(textOf(mark)), page.indexOf(`${MARK} row ${row};`));
    }
    this.files.addFrames(after, frames);
    this.frames = [...this.frames.slice(0, after), ...added];
  }

  /** Returns the marks that SQLite reads from this many frames. */
  read(frameCount: number): unknown[] {
    const { index } = this.files;
    index.show(index.newHeader({ frameCount, pageCount: this.#pageCount }));
    const rows = this.connection.prepare("select substr(text, 1, 10) as mark from marks").all();
    return rows.map(({ mark }) => mark);
  }

  expected(frameCount: number): string[] {
    const marks = Array<string>(ROWS).fill(MARK);
    for (const { row, mark } of this.frames.slice(0, frameCount)) marks[row] = textOf(mark);
    return marks;
  }
}

function textOf(mark: number): string {
  return `mark:${String(mark).padStart(5, "0")}`;
}

function newDatabase(path: string): Buffer {
  const source = new DatabaseSync(path);
  source.exec("pragma synchronous = off; create table marks (text)");
  const insert = source.prepare("insert into marks values (?)");
  for (let row = 0; row < ROWS; row += 1) insert.run(`${MARK} row ${row};`.padEnd(3000));
  source.close();
  const bytes = readFileSync(path);
  setJournalMode(bytes, "wal");
  return bytes;
}

it("shows SQLite each prefix of the frames, on both sides of the ends of blocks", () => {
  const rows = new MarkedRows();
  const ends = [1, 4061, 4062, 4063, 8150, 8170];
  for (const [at, upTo] of ends.entries()) rows.add({ after: ends[at - 1] ?? 0, upTo });

  const prefixes = [0, ...ends, 8157, 8158, 8159];

  expect(prefixes.map((count) => rows.read(count))).toEqual(
    prefixes.map((count) => rows.expected(count)),
  );
});

it.each([4062, 8158])("replaces undone frames around the frame %i", (end) => {
  const rows = new MarkedRows();
  rows.add({ after: 0, upTo: end + 50 });

  for (const after of [end + 1, end, end - 1, end - 30, 0]) {
    rows.add({ after, upTo: after + 45 });
    expect(rows.read(after + 45)).toEqual(rows.expected(after + 45));
  }
});

it("keeps no slot of an undone frame, so that its hash table never fills", () => {
  const rows = new MarkedRows();
  rows.add({ after: 0, upTo: 10 });

  for (let undos = 0; undos < 20; undos += 1) rows.add({ after: 10, upTo: 20 });

  rows.read(20);
  const block = readFileSync(join(rows.files.name.directory, "open-shm"));
  const slots = new Uint16Array(Uint8Array.from(block.subarray(16_384, 32_768)).buffer);
  expect(slots.filter((slot) => slot !== 0)).toHaveLength(20);
});

it.each([4062, 8158])("lets SQLite write over undone frames around the frame %i", (end) => {
  const rows = new MarkedRows();
  rows.add({ after: 0, upTo: end + 50 });
  rows.read(end - 5);

  rows.connection.exec("update marks set text = 'written   ' || substr(text, 11)");

  const { index } = rows.files;
  expect(index.readHeader().frameCount).toBe(end - 5 + ROWS);
  expect(new Set(index.pageNumbers(end - 5, ROWS)).size).toBe(ROWS);
  expect(rows.read(end - 5 + ROWS)).toEqual(Array(ROWS).fill("written   "));
  expect(rows.read(end - 5)).toEqual(rows.expected(end - 5));
});

it("finds the frames that have moved from later blocks to the front", () => {
  const rows = new MarkedRows();
  rows.add({ after: 0, upTo: 8200 });

  rows.files.dropFrames({ dropped: 4000, kept: 4200 });
  rows.frames = rows.frames.slice(4000);

  expect([rows.read(70), rows.read(4200)]).toEqual([rows.expected(70), rows.expected(4200)]);
});

it("writes the index once before a read, and at once if it needs a new block", () => {
  const rows = new MarkedRows();
  const write = vi.spyOn(rows.files.index.file, "write");
  for (let after = 0; after < 10; after += 1) rows.add({ after, upTo: after + 1 });
  expect(write).not.toHaveBeenCalled();

  expect(rows.read(10)).toEqual(rows.expected(10));
  expect(write).toHaveBeenCalledTimes(2); // the block and the header

  rows.add({ after: 10, upTo: 4062 });
  rows.add({ after: 4062, upTo: 4063 });
  expect(rows.files.index.file.stats.size).toBe(2 * 32_768);
});
