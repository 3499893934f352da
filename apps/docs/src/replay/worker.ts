// The entry point of the worker. It always simulates registers. The link or the form sets all other
// options.

import { registers } from "@quorate/simulator";
import { serveRuns } from "./run/serve-runs.ts";

serveRuns(registers());
