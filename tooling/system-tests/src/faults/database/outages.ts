// The different ways to take a member down. Each function starts an outage and returns a function
// that ends it.

import type { DatabaseCluster } from "./database-cluster.ts";

export type Outage = (cluster: DatabaseCluster, id: string) => Promise<() => unknown>;

export const outages: Readonly<Record<"kill" | "close" | "pause" | "cut" | "erase", Outage>> = {
  async kill(cluster, id) {
    await cluster.kill([id]);
    return () => cluster.start(id);
  },
  async close(cluster, id) {
    await cluster.member(id).call("close");
    return outages.kill(cluster, id);
  },
  async pause(cluster, id) {
    cluster.countFault();
    cluster.member(id).pause();
    return () => cluster.member(id).resume();
  },
  async cut(cluster, id) {
    await cluster.partition([id]);
    return () => cluster.partition([]);
  },
  async erase(cluster, id) {
    await cluster.erase(id);
    return () => cluster.start(id);
  },
};
