// The machine on SQLite passes the suite of its port, which kills it and makes its disk fail.
import { durableStateMachineConformance } from "@quorate/conformance";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterAll as after, describe, test } from "vitest";
import { module, openMachine } from "./open-sqlite-machine.ts";

durableStateMachineConformance(
  { describe, test, after },
  {
    name: "counters in SQLite",
    newLocation: () => temporaryDirectory(),
    open: openMachine,
    module,
    command: (random) => Buffer.from(String(Math.floor(random() * 3))),
    queries: ["0", "1", "2"],
    runs: 3,
  },
);
