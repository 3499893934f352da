// The names that docs/deploy/application.md leaves to its reader.
import type { options } from "../common.ts";

export declare const adapters: Pick<typeof options, "storage" | "transport">;
export declare const port: number;
