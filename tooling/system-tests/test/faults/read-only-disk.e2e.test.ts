// A sandbox of systemd or a container makes most directories read-only. Node reports a recursive
// `mkdir` there as ENOENT, whose remedy would be to create a directory.

import { join } from "node:path";
import { Readable } from "node:stream";
import { directoryArchive } from "@quorate/archive-directory";
import { runProgram } from "@quorate/cli/fixtures";
import { program } from "@quorate/counter/main";
import { fileLogStorage } from "@quorate/storage-file";
import { sqliteLogStorage } from "@quorate/storage-sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { beforeAll, describe, expect, test } from "vitest";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();

describe.skipIf(obstacle)(`a read-only disk is named as the cause${skipped(obstacle)}`, () => {
  let point = "";
  beforeAll(async () => {
    point = temporaryFolder("read-only").path;
    const disk = await LoopDisk.mount({ point, mebibytes: 16 });
    await run(["mount", "-o", "remount,ro", point]);
    return () => disk.close();
  });

  test("by an archive", async () => {
    const archive = directoryArchive(point);
    await expect(archive.put("key", Readable.from([]), { sizeBytes: 0 })).rejects.toMatchObject({
      message: expect.stringContaining("EROFS"),
      hint: expect.stringContaining("ReadWritePaths"),
    });
  });

  test.each(Object.entries({ fileLogStorage, sqliteLogStorage }))("by %s", async (_, open) => {
    const storage = open({ directory: join(point, "new/data") });
    await expect(storage.load()).rejects.toMatchObject({ details: { reason: "EROFS" } });
    await storage.close();
  });

  test.each(["tls init --cluster c --nodes a --directory", "backup --endpoints 127.0.0.1:1"])(
    "by quorate %s",
    async (line) => {
      const { stderr } = await runProgram(program, [...line.split(" "), join(point, "new/files")]);
      expect(stderr).toContain("This file system is read-only");
    },
  );
});
