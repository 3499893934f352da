// Runs the conformance suite that every archive adapter must pass. The end of its output lists
// anything that it couldn't check and explains how to check it.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { archiveConformance } from "@quorate/conformance";
import { module, openArchive } from "./open.ts";

const root = await mkdtemp(join(tmpdir(), "flat-archive-"));
after(() => rm(root, { recursive: true }));

archiveConformance(
  { describe, test, after },
  {
    name: "flatArchive",
    newLocation: () => mkdtemp(join(root, "test-")),
    open: openArchive,
    module,
    openDenied: () => openArchive(join(root, "missing")),
  },
);
