// The names that docs/operate/sqlite.md leaves to its reader.
import type { openDatabase } from "@quorate/sqlite";

type Options = NonNullable<Parameters<typeof openDatabase>[0]>;
export declare const onStarted: NonNullable<Options["onStarted"]>;
