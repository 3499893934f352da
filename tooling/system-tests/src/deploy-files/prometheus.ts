// Runs Debian's Prometheus in a pod, with the secret that the Kubernetes guide creates.
import { cacheFolder, provideFile } from "@quorate/testkit/debian-package";
import { startIdlePod } from "./kubernetes.ts";
import type { Shell } from "./shell.ts";

type Setup = { readonly image: string; readonly scrapeJob: string };

const PROMETHEUS = { path: "usr/bin/prometheus", packages: ["prometheus"] };
const QUERY = 'up{job="quorate"} and on (instance) quorate_has_leader == 1';

/**
 * Starts Prometheus. The returned function queries it for the pods that are up and have a leader.
 */
export async function startPrometheus(shell: Shell, { image, scrapeJob }: Setup) {
  // The package also contains promtool, so reuse that download.
  const PROGRAM = await provideFile(PROMETHEUS, cacheFolder("promtool"));
  await startIdlePod(shell, { name: "prometheus", image, secret: "quorate-prometheus" });
  shell.write("prometheus.yml", `global: { scrape_interval: 5s }\nscrape_configs:\n${scrapeJob}`);
  await shell.in(".", { PROGRAM }).run(`
    kubectl cp "$PROGRAM" prometheus:/tmp/prometheus
    kubectl cp prometheus.yml prometheus:/tmp/prometheus.yml
    kubectl exec prometheus -- sh -c 'cd /tmp
      ./prometheus --config.file prometheus.yml --storage.tsdb.path data > log 2>&1 &'`);

  return async (): Promise<readonly string[]> => {
    const url = `http://127.0.0.1:9090/api/v1/query?query=${encodeURIComponent(QUERY)}`;
    const script = `console.log(await (await fetch("${url}")).text())`;
    const response = await shell.run(`kubectl exec prometheus -- node --eval '${script}'`);
    return Array.from(response.matchAll(/"instance":"([\w-]+)/g), ([, pod = ""]) => pod).toSorted();
  };
}
