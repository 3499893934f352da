// `recover`, `restore` and `start` with storages of a service's table that the command line knows
// only by their ports. These storages take no lock and write no marker.

import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { createLogStorage } from "@quorate/contracts/adapter-kit";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import { sampleService } from "@quorate/server/fixtures";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";
import { eventually } from "@quorate/testkit/eventually";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, describe, expect, test } from "vitest";
import type { Adapters } from "../../src/adapters.ts";
import { loadConfig } from "../../src/config/load.ts";
import { startServer } from "../../src/service/server.ts";
import { adapters as ours } from "../support/adapters.ts";
import { runProgram, sampleProgram } from "../support/run.ts";

let root: string;
let loads: number;
/** Runs before and after each change of a store. */
let onStore: () => void;
beforeEach(() => {
  root = temporaryDirectory();
  loads = 0;
  onStore = () => {};
});

function storesAt(place: string) {
  const file = join(place, "content");
  const storage = createLogStorage({
    async load() {
      loads += 1;
      mkdirSync(place, { recursive: true });
      return existsSync(file) ? deserialize(readFileSync(file)) : undefined;
    },
    async store(_changes, content) {
      onStore();
      writeFileSync(file, serialize(content));
      onStore();
    },
  });
  const store = fileSnapshotStore({ directory: join(place, "snapshots") });
  return { storage, snapshots: { store } };
}

const adapters: Adapters = {
  ...ours,
  storages: {
    ...ours.storages,
    "in-directory": ({ directory }) => storesAt(directory),
    beside: ({ directory, options }) => storesAt(directory + Object(options).suffix),
    elsewhere: ({ options }) => storesAt(join(root, Object(options).place)),
    mixed: ({ directory }) => ({
      storage: fileLogStorage({ directory }),
      snapshots: storesAt(directory).snapshots,
    }),
    marking({ directory }) {
      const { storage, snapshots } = storesAt(directory);
      const load = storage.load.bind(storage);
      storage.load = () => {
        writeFileSync(join(directory, "raft-log.journal"), "");
        return load();
      };
      return { storage, snapshots };
    },
    memory: () => ({ storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } }),
  },
};

/** Writes the file `~/NAME.json` of a node with the directory `~/NAME`. */
function configure(name: string, storage: object): void {
  const members = { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } };
  const listen = { peer: "127.0.0.1:0", http: "127.0.0.1:0" };
  const config = { id: "n1", data: join(root, name), members, listen, storage };
  writeFileSync(join(root, `${name}.json`), JSON.stringify(config));
}

async function start(name: string) {
  const config = loadConfig(join(root, `${name}.json`), {}, { env: {}, adapters });
  const server = await startServer(sampleService, config, { write: () => {} });
  await eventually("ready", async () => (await fetch(`${server.url}/readyz`)).ok || undefined);
  return server;
}

function quorate(line: string, env: Record<string, string> = {}) {
  const argv = line.split(" ").map((word) => word.replace("~", root));
  return runProgram({ ...sampleProgram, adapters }, argv, { env });
}

/** Runs a node that counts to 2, with a backup at 1. */
async function createOld(storage: object): Promise<void> {
  configure("old", storage);
  await using server = await start("old");
  for (const line of ["counter add hits", "snapshot save ~/backup", "counter add hits"]) {
    const command = `${line} --endpoints ${server.url}`;
    expect(await quorate(command)).toMatchObject({ exitCode: 0 });
  }
}

async function countOf(name: string): Promise<number> {
  await using server = await start(name);
  return Number((await quorate(`counter get hits --endpoints ${server.url}`)).stdout);
}

const recover = "recover --into ~/new --id n1 --yes";
const inDirectory = { type: "in-directory" };
const beside = { type: "beside", suffix: ".db" };
const elsewhere = { type: "elsewhere", place: "first" };

describe.each([
  [inDirectory, inDirectory, ""],
  [beside, beside, ""],
  [elsewhere, { ...elsewhere, place: "second" }, " --into-config ~/new.json"],
])("the storage %j", (old, created, flags) => {
  beforeEach(async () => {
    await createOld(old);
    configure("new", created);
  });

  test("is recovered, and keeps its old data", async () => {
    const { stdout } = await quorate(`${recover} --config ~/old.json${flags}`);
    expect(stdout.includes("Don't move the directory")).toBe(old !== inDirectory);
    expect(stdout).toContain("keeps outside those directories");
    expect(await countOf("new")).toBe(2);
    expect(await countOf("old")).toBe(2);
  });

  test("is restored", async () => {
    await quorate("restore ~/backup --id n1", { QUORATE_CONFIG: join(root, "new.json") });
    expect(await countOf("new")).toBe(1);
  });

  test("is not loaded while its node runs", async () => {
    await using _ = await start("old");
    const before = loads;
    const { stderr } = await quorate(`${recover} --config ~/old.json${flags}`);
    expect(stderr).toContain("QUORATE_DATA_LOCKED");
    expect(loads).toBe(before);
  });

  test("does not look empty to the file storage", async () => {
    configure("old", { type: "file" });
    await expect(start("old")).rejects.toMatchObject({ code: "QUORATE_STORAGE_MISMATCH" });
    expect((await quorate("log verify ~/old")).stderr).toContain(`the "${old.type}" storage`);
    expect((await quorate("archive list ~/old")).stderr).toContain("a node's data directory");
  });
});

test.each([inDirectory, { type: "mixed" }, { type: "marking" }])(
  "recover finds the row %j from the directory",
  async (storage) => {
    await createOld(storage);
    await quorate(`${recover} --data ~/old`);
    configure("new", storage);
    expect(await countOf("new")).toBe(2);
  },
);

test.each(["missing", "empty", "unrelated"])(
  "recover loads no store for a directory that is %s",
  async (kind) => {
    await createOld(elsewhere);
    if (kind !== "missing") mkdirSync(join(root, "other"));
    if (kind === "unrelated") writeFileSync(join(root, "other", "notes"), "");
    const before = loads;
    const { stderr } = await quorate(`${recover} --config ~/old.json --data ~/other`);
    expect(stderr).toContain("doesn't contain any node data");
    expect(loads).toBe(before);
  },
);

test.each([{ ...elsewhere, place: "second" }, { type: "file" }])(
  "a directory that was recovered into %j rejects the old store",
  async (created) => {
    await createOld(elsewhere);
    configure("new", created);
    await quorate(`${recover} --config ~/old.json --into-config ~/new.json`);
    configure("new", elsewhere);
    await expect(start("new")).rejects.toMatchObject({ code: "QUORATE_STORAGE_MISMATCH" });
    configure("new", created);
    expect(await countOf("new")).toBe(2);
  },
);

test("a node whose store is gone starts only with a new directory", async () => {
  await createOld(elsewhere);
  renameSync(join(root, "first"), join(root, "unmounted"));
  await expect(start("old")).rejects.toThrow("storage is empty");
  renameSync(join(root, "old"), join(root, "aside"));
  await using server = await start("old");
  expect((await quorate(`counter add hits --endpoints ${server.url}`)).stdout).toBe("1\n");
});

test("a new directory rejects a used store, until the operator writes its record", async () => {
  await createOld(elsewhere);
  configure("new", elsewhere);
  await expect(start("new")).rejects.toThrow("is a new directory");
  const hint: string = await start("new").then(String, (error) => error.hint);
  const [, record = "", file = ""] = /write (\S+) to "(.+)"\.$/.exec(hint) ?? [];
  writeFileSync(file, record);
  expect(await countOf("new")).toBe(2);
});

/** Copies the files of `~/NAME` as a kill at the given call of `onStore` would leave it. */
function copyAtStep(name: string, step: number): void {
  let steps = 0;
  onStore = () => {
    steps += 1;
    if (steps !== step) return;
    mkdirSync(join(root, "killed"));
    for (const entry of readdirSync(join(root, name), { withFileTypes: true })) {
      if (!entry.isFile()) continue;
      copyFileSync(join(root, name, entry.name), join(root, "killed", entry.name));
    }
  };
}

test.each([1, 2])("a node starts after a kill at step %i of its first start", async (step) => {
  copyAtStep("old", step);
  await createOld({ type: "marking" });
  configure("killed", { type: "marking" });
  await using server = await start("killed");
  expect((await quorate(`counter add hits --endpoints ${server.url}`)).stdout).toBe("1\n");
});

test.each([inDirectory, { type: "file" }])("%j rejects a killed restore", async (storage) => {
  await createOld({ type: "file" });
  copyAtStep("new", 2);
  await quorate("restore ~/backup --data ~/new --storage in-directory --id n1");
  configure("killed", storage);
  await expect(start("killed")).rejects.toThrow("hasn't finished");
});

test.each([`${recover} --config ~/old.json`, "restore ~/backup --config ~/old.json --data ~/new"])(
  "%s overwrites no data outside the directory",
  async (line) => {
    await createOld(elsewhere);
    expect((await quorate(line)).stderr).toContain("in use or isn't empty");
    expect(existsSync(join(root, "new"))).toBe(false);
    expect(await countOf("old")).toBe(2);
  },
);

test("a storage that ignores markers takes no other directory for empty", async () => {
  await createOld({ type: "file" });
  configure("old", inDirectory);
  await expect(start("old")).rejects.toMatchObject({ code: "QUORATE_STORAGE_MISMATCH" });
  const { stderr } = await quorate(`${recover} --config ~/old.json`);
  expect(stderr).toContain('any node data that the "in-directory" storage can read');
});

test.each([
  [`${recover} --data ~/missing --storage in-directory`, "doesn't contain any node data"],
  [`${recover} --data ~/old --storage sqlite`, "Add `--storage file`"],
  ["restore ~/backup --data ~/new --storage memory", "loses its data"],
  ["restore ~/backup --data ~/new --storage journal", 'unknown storage type "journal"'],
])("%s is rejected, and creates nothing", async (line, message) => {
  await createOld({ type: "file" });
  const before = readdirSync(root);
  expect((await quorate(line)).stderr).toContain(message);
  expect(readdirSync(root)).toEqual(before);
});

test("restore names a missing file of QUORATE_CONFIG, and continues", async () => {
  await createOld({ type: "file" });
  const restored = await quorate("restore ~/backup --data ~/new", { QUORATE_CONFIG: "lost.json" });
  expect(restored).toMatchObject({ exitCode: 0, stderr: expect.stringContaining("lost.json") });
});
