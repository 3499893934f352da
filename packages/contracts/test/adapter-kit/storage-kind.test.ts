// A storage recognises the directory of any other storage by its marker file.

import { expect, test } from "vitest";
import { checkStorageKind, markerFileName } from "../../src/adapter-kit/index.ts";

function open(...names: string[]): void {
  checkStorageKind({ directory: "/data", names, kind: "tape" });
}

test("rejects the marker of another storage, even beside its own marker", () => {
  expect(() => open(markerFileName("tape"), markerFileName("drum2"))).toThrow(
    expect.objectContaining({
      code: "QUORATE_STORAGE_MISMATCH",
      details: { directory: "/data", file: "raft-log.drum2", storage: "drum2" },
    }),
  );
});

test("accepts its own marker, and files whose names only resemble a marker", () => {
  const similar = ["raft-log.drum.tmp", "raft-log.tape-wal", "old-raft-log.drum", "raft-log"];
  expect(() => open(markerFileName("tape"), ...similar)).not.toThrow();
});

test("rejects a kind whose marker other storages would not recognise", () => {
  expect(() => markerFileName("my-tape")).toThrow(
    expect.objectContaining({ code: "QUORATE_ARGUMENT_INVALID" }),
  );
});
