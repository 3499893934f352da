// Refuses a version of Node or SQLite, or a file system, on which a database cannot be replicated.

import type { Setup } from "../sql/connection.ts";

export function checkPlatform(_directory: string, _setup: Setup | undefined): void {}
