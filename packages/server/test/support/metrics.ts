// Reads the metrics of a cluster in virtual time.

import { epochMs, ids, type VirtualCluster } from "./virtual-cluster.ts";

/** Returns the value of every series of all nodes. */
export async function scrape(cluster: VirtualCluster): Promise<Map<string, number>> {
  const series = new Map(
    ids.map((id) => [`up{job="quorate",instance="${id}"}`, Number(cluster.services.has(id))]),
  );
  for (const id of cluster.services.keys()) {
    const { text } = await cluster.get(id, "/metrics");
    for (const [, name = "", value] of text.matchAll(/^(\w\S*) (\S+)$/gm)) {
      series.set(name, Number(value));
    }
  }
  return series;
}

/** Gives n1 a certificate that expires after so many days. */
export function loadCertificate(cluster: VirtualCluster, days: number): void {
  const validUntilMs = epochMs + days * 86_400_000;
  cluster.report("n1", {
    type: "certificateLoaded",
    fingerprint: "",
    validUntilMs,
    issuer: "",
    authorities: [],
  });
}
