// The entry point of the page. It opens the playground with the standard worker.

import { openPlayground } from "./open-playground.tsx";

openPlayground(() => new Worker(new URL("./worker.ts", import.meta.url), { type: "module" }));
