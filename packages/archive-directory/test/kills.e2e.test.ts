// Runs the cases of the conformance suite that kill a child process, or make its disk fail.

import { archiveConformance } from "@quorate/conformance";
import { onlyChildProcesses } from "@quorate/testkit/conformance";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { directoryArchive } from "../src/index.ts";

archiveConformance(onlyChildProcesses, {
  name: "directoryArchive",
  newLocation: temporaryDirectory,
  open: directoryArchive,
  module: new URL("../dist/index.js", import.meta.url),
});
