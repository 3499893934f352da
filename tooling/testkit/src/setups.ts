// The files for vitest's `globalSetup`. Each provides a program before the first test.
import { join } from "node:path";

export const natsServerSetup: string = join(import.meta.dirname, "provide-nats-server.ts");
export const chromiumSetup: string = join(import.meta.dirname, "provide-chromium.ts");
