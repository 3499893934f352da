// Builds and serves the playground. The result is a folder of static files that works under any
// path.
import { defaultClientConditions, defineConfig } from "vite";

/** The port in the simulator's `PLAYGROUND_URL`, to which its links point by default. */
const address = { port: 7420, strictPort: true };

export default defineConfig({
  base: "./",
  resolve: { conditions: ["quorate-source", ...defaultClientConditions] },
  server: address,
  preview: address,
  worker: { format: "es" },
  build: { modulePreload: { polyfill: false } },
});
