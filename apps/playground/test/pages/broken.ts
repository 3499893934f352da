// The unchanged playground, with the defective worker.
import { openPlayground } from "../../src/open-playground.tsx";

openPlayground(
  () => new Worker(new URL("./broken-worker.ts", import.meta.url), { type: "module" }),
);
