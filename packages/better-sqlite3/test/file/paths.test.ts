// The variable and the program may spell one file differently, even before that file exists.

import { realpathSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { realPathOf } from "../../src/file/paths.ts";

test.for(["data/a.db", "linked/a.db", "link.db"])("%s is the missing file data/a.db", (name) => {
  const folder = realpathSync(temporaryDirectory());
  symlinkSync("data", join(folder, "linked"));
  symlinkSync("linked/a.db", join(folder, "link.db"));

  expect(realPathOf(relative(".", join(folder, name)))).toBe(join(folder, "data/a.db"));
});
