// Tests how a store notices that another program has deleted, moved or replaced its files.
import { expect, test } from "vitest";
import { type StatFile, StoreFiles } from "../../src/adapter-kit/store-files.ts";

/** Tracks the given paths on a fake disk, which maps each path to an inode number or an error. */
function tracking(...paths: readonly string[]) {
  const disk = new Map<string, bigint | Error>(paths.map((path) => [path, 2n ** 60n]));
  const stat: StatFile = (path, { bigint }) => {
    const found = disk.get(path) ?? errorWith("ENOENT");
    if (found instanceof Error) throw found;
    // Like `statSync`, lose precision unless the caller asks for bigints.
    return { ino: bigint ? found : BigInt(Number(found)) };
  };
  const files = new StoreFiles(stat);
  for (const path of paths) files.add(path);
  return { files, disk };
}

function errorWith(code: string | undefined): Error {
  return Object.assign(new Error("stat failed"), { code });
}

test.each(["ENOENT", "ENOTDIR", "ESTALE"])("a file is lost if `stat` fails with %s", (code) => {
  const { files, disk } = tracking("lock", "log");
  expect(files.findLost()).toBeUndefined();
  disk.set("lock", errorWith(code));
  expect(files.findLost()).toBe("lock");
});

test.each(["EIO", undefined])("error code %s isn't a loss, and doesn't hide one", (code) => {
  const { files, disk } = tracking("lock", "log");
  disk.set("log", errorWith(code));
  expect(files.findLost()).toBeUndefined();
  disk.delete("lock");
  expect(files.findLost()).toBe("lock");
});

test("a replaced file is lost, even if the store opens it again before the next check", () => {
  const { files, disk } = tracking("log");
  disk.set("log", 2n ** 60n + 1n);
  files.add("log");
  expect(files.findLost()).toBe("log");
});

test("the newest file is reported if the whole directory is lost", () => {
  const { files, disk } = tracking("lock", "log");
  disk.clear();
  expect(files.findLost()).toBe("log");
});

test("a forgotten file can be replaced and tracked again", () => {
  const { files, disk } = tracking("log");
  files.forget("log");
  disk.set("log", 1n);
  expect(files.findLost()).toBeUndefined();
  files.add("log");
  disk.delete("log");
  expect(files.findLost()).toBe("log");
});

test("an invalid argument is rejected by name", () => {
  const { files } = tracking();
  const invalid = 7 as never;
  expect(() => new StoreFiles(invalid)).toThrow(/\bstat\b/);
  expect(() => files.add(invalid)).toThrow(/\bpath\b/);
  expect(() => files.forget(invalid)).toThrow(/\bpath\b/);
});
