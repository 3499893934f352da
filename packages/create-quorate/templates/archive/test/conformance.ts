// Runs the conformance suite, which every adapter of this kind must pass.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { archiveConformance } from "@quorate/conformance";
import { flatArchive } from "../src/index.ts";

const root = await mkdtemp(join(tmpdir(), "flat-archive-"));
after(() => rm(root, { recursive: true }));

archiveConformance(
  { describe, test },
  { name: "flatArchive", newLocation: () => mkdtemp(join(root, "test-")), open: flatArchive },
);
