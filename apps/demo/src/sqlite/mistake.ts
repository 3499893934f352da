// Deletes all orders, then recovers them the way an operator would: `quorate restore` writes the
// database as of an earlier point in time to a file, and the running shop copies the rows back from
// there.

import { execFile } from "node:child_process";
import { rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import type { Cluster } from "../cluster.ts";
import { Observer } from "../observer.ts";
import { quorateCommand } from "../server-command.ts";
import { until } from "../wait.ts";
import { archiveBeside, restoredFileBeside } from "./paths.ts";

type Shop = {
  readonly cluster: Cluster;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
};

export type Mistake = {
  /** A point in time when the orders still existed. */
  readonly before: Date;
  /** A log index at or after the deletion. */
  readonly index: number;
  readonly deleted: number;
};

export async function deleteOrders(shop: Shop): Promise<Mistake> {
  const before = new Date();
  // A restore includes everything in the requested millisecond, so make sure the deletion happens
  // in a later one.
  await delay(2);
  const { index, deleted } = await askLeader(shop, "DELETE", "/orders");
  shop.log(`simulated mistake: \`delete from orders\` removed ${deleted} orders from all nodes`);
  return { before, index, deleted };
}

export async function undoMistake(shop: Shop, { before, index }: Mistake): Promise<void> {
  const { cluster, log, signal } = shop;
  // Wait for the deletion to be archived, because `quorate restore` rejects a time later than the
  // archive's last write.
  await until({ what: "the deletion to be archived", withinMs: 60_000, signal }, async () => {
    const { archive } = await askLeader(shop, "GET", "/v1/status");
    return archive.archivedIndex >= index ? true : undefined;
  });

  const { data } = cluster.member("n1");
  const file = restoredFileBeside(data);
  const time = before.toISOString();
  const [program, ...start] = quorateCommand();
  const args = [...start, "restore", archiveBeside(data), "--at", time, "--to", file];
  log(`quorate restore archive --at ${time} --to before.db`);
  rmSync(file, { force: true });
  // The demo's archive is unencrypted, so override any archive key that's set in the user's
  // environment.
  const env = { ...process.env, QUORATE_ARCHIVE_KEY: "none", QUORATE_ARCHIVE_KEY_FILE: undefined };
  await promisify(execFile)(program, args, { env, signal });

  const { copied } = await askLeader(shop, "POST", "/orders/copy-back");
  log(`restored ${copied} orders from before.db without stopping the shop`);
}

async function askLeader({ cluster, signal }: Shop, method: string, path: string) {
  const { id } = await new Observer(cluster).leader(0, signal);
  const response = await fetch(cluster.member(id).url + path, { method, signal });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path} failed on node "${id}": ${text}`);
  return JSON.parse(text);
}
