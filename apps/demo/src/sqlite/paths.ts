// Paths that the demo shares with every node. They're siblings of the nodes' data directories.

import { join } from "node:path";

export function archiveBeside(data: string): string {
  return join(data, "../archive");
}

export function restoredFileBeside(data: string): string {
  return join(data, "../before.db");
}
