// Paths for Vitest's `globalSetup` option. Each script makes an external program available before
// the tests start.
import { join } from "node:path";

export const natsServerSetup: string = join(import.meta.dirname, "provide-nats-server.ts");
export const chromiumSetup: string = join(import.meta.dirname, "provide-chromium.ts");
