// The worker behind the page. It always simulates registers; the link or the form sets the rest.

import { registers } from "@quorate/simulator";
import { serveRuns } from "./run/serve-runs.ts";

serveRuns(registers());
