// Runs the conformance suite, which every adapter of this kind must pass.
// Its last lines say what it could not check, and how to check it.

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
