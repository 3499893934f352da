// Exports each node's database to a file and reads it with plain SQLite, so that verification
// doesn't depend on the code being verified.

import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import type { Cluster, ClusterMember } from "../cluster.ts";
import type { ShopFile } from "./proof.ts";

export function filesOf({ members }: Cluster): Promise<readonly ShopFile[]> {
  return Promise.all(members.map((member) => fileOf(member)));
}

async function fileOf({ id, url }: ClusterMember): Promise<ShopFile> {
  const response = await fetch(`${url}/backup`, { method: "POST" });
  const text = await response.text();
  if (!response.ok) throw new Error(`node "${id}" couldn't write its backup: ${text}`);
  return readShopFile(id, text);
}

function readShopFile(nodeId: string, path: string): ShopFile {
  using file = new DatabaseSync(path, { readOnly: true });
  const report = file.prepare("pragma integrity_check").all();
  return {
    nodeId,
    sha256: hash("sha256", readFileSync(path)),
    integrity: report.map((row) => String(row["integrity_check"])).join("; "),
    // These casts are safe because the tables are declared `strict`.
    stock: file.prepare("select * from stock").all() as unknown as ShopFile["stock"],
    orders: file.prepare("select * from orders").all() as unknown as ShopFile["orders"],
  };
}
