// Follows the service's guides on a real Kubernetes, in another namespace, while a client writes.
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { expect, test } from "vitest";
import { startBucket } from "../../src/deploy-files/bucket.ts";
import {
  countRestarts,
  forwardPort,
  isolateKubernetes,
  loadImage,
  lowerRequests,
  scale,
  startClientPod,
  untilLogged,
  volumeOf,
} from "../../src/deploy-files/kubernetes.ts";
import { allowFirstStart, copyProject } from "../../src/deploy-files/projects.ts";
import { startPrometheus } from "../../src/deploy-files/prometheus.ts";
import { step } from "../../src/deploy-files/steps.ts";
import { Writer } from "../../src/deploy-files/writer.ts";

type Site = Awaited<ReturnType<typeof prepare>>;

const guide = "docs/deploy/kubernetes.md";
const restoreGuide = "docs/operate/restore.md";
const [image = ""] = /registry\.example\S+/.exec(step(guide, "docker build")) ?? [];

test("the service loses no write in a rolling restart, with lost volumes, or in a restore", async () => {
  const site = await prepare();
  const { shell, follow } = site;
  allowFirstStart(shell, "cluster.json");
  await follow(step(guide, "apply -k .\nkubectl -n quorate rollout status"));
  const writer = await startWriter(site);

  const bucket = await startBucket(shell);
  shell.write("archive.env", bucket.envFile.replace(/QUORATE_ARCHIVE_KEY=.*\n/, ""));
  const keygen = `echo "# public key\n${archiveKeys.right}" >`;
  await follow(step(guide, "age-keygen -o", { "age-keygen -o": keygen }));
  await follow(step(guide, "create secret generic quorate-archive"));
  await follow(step(guide, "restart statefulset quorate"));
  for (const pod of ["quorate-0", "quorate-1", "quorate-2"]) {
    await writer.progress();
    const volume = await volumeOf(shell, pod);
    await follow(step(guide, "delete pvc/data-quorate-1", { "quorate-1": pod }));
    expect(await volumeOf(shell, pod)).not.toBe(volume);
  }
  expect(await writer.lost()).toEqual([]);
  await expectAdvertisedAddressesToWork(site, writer);

  await expect.poll(() => check(site)).toMatch(/index \d+ +lag 0 ms/);
  await follow(step(restoreGuide, "apply -f restore.yaml"));
  await follow(step(restoreGuide, "exec restore"));
  await startRestored(site);
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

test("the service starts after a correction, and restores an hourly backup", async () => {
  const site = await prepare();
  const { shell, follow } = site;
  await shell.run("kubectl apply --warnings-as-errors -k .");
  await untilLogged(shell, "quorate", "`bootstrapUntil` time has passed");
  allowFirstStart(shell, "cluster.json");
  await follow(step(guide, "apply -k .\nkubectl -n quorate rollout status"));
  const writer = await startWriter(site);
  await writer.pause();
  expect(await countRestarts(shell)).toBe("1 1 1");

  // The fourth pod leaves a volume claim from the old cluster, which mustn't block scaling later.
  await scale(shell, "quorate", 4);
  await scale(shell, "quorate", 3);

  await shell.run(`
    kubectl create job backup --from cronjob/quorate-backup
    kubectl wait --for condition=Complete job/backup --timeout 5m`);
  await follow(
    step(restoreGuide, "apply -f restore.yaml", { apply: "apply --warnings-as-errors" }),
  );
  const latest = await shell.run("kubectl exec restore -- ls /backups | grep snapshot$ | tail -1");
  const fromFile = {
    "quorate archive list s3://shop/production": "ls /backups",
    "s3://shop/production": `/backups/${latest.trim()}`,
  };
  await follow(step(restoreGuide, "exec restore", fromFile));
  await startRestored(site);

  await writer.progress();
  await scale(shell, "quorate", 4);
  expect(await writer.lost()).toEqual([]);
});

test("the service is scraped, grows, shrinks, and recovers from a lost majority", async () => {
  const site = await prepare();
  const { shell, renamed, follow } = site;
  allowFirstStart(shell, "cluster.json");
  shell.replace("kustomization.yaml", "backup.yaml]", "backup.yaml, network-policy.yaml]");
  await follow(step(guide, "create prometheus", { "-n monitoring": "-n quorate" }));
  await follow(step(guide, "apply -k .\nkubectl -n quorate rollout status"));
  const writer = await startWriter(site, { retries: true });
  const scrapeJob = renamed(shell.read("../monitoring/kubernetes-scrape.yml"));
  const scrapedPods = await startPrometheus(shell, { image, scrapeJob });
  await expect.poll(scrapedPods).toEqual(["quorate-0", "quorate-1", "quorate-2"]);

  const rollOut = () => follow(step(guide, "apply -k .\nkubectl -n quorate rollout restart"));
  shell.replace("nodes.yaml", "replicas: 3", "replicas: 5");
  shell.replace("cluster.json", '"voters": 3', '"voters": 5');
  await rollOut();
  expect(await check(site)).toContain("5 voters");
  await expect.poll(scrapedPods).toHaveLength(5);
  shell.replace("cluster.json", '"voters": 5', '"voters": 3');
  await rollOut();
  await check(site, step(guide, "leader transfer"));
  // The step must also succeed if a pod that's staying is already the leader.
  const repeated = await check(site, step(guide, "leader transfer"));
  expect(repeated).toMatch(/^quorate-[012] .*LEADER/m);
  expect(repeated).not.toContain("is the leader");
  await follow(step(guide, "for count in"));
  shell.replace("nodes.yaml", "replicas: 5", "replicas: 3");
  expect(await check(site)).toMatch(/3 voters(?!.*learner)/);
  await follow(step(guide, "pvc/data-quorate-3"));
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
  expect(writer.failures).toEqual([]);
  console.log(`${writer.acknowledged.length} writes were acknowledged while the cluster scaled`);

  await shell.run("kubectl delete pvc/data-quorate-{0,1} pod/quorate-{0,1}");
  const steps = ["--replicas 0", "survivor=", "quorate recover", "for claim in"];
  await follow(steps.map((text) => step(guide, text)).join("\n"));
  await follow(step(guide, "apply -k .\nkubectl -n quorate rollout status"));
  expect(await check(site)).toContain("3 voters");
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

/** Follows the guide up to the start, except for `bootstrapUntil`. */
async function prepare() {
  const { shell: deploy, namespace } = await isolateKubernetes(await copyProject("service"));
  const shell = deploy.in("kubernetes");
  const renamed = (script: string) =>
    script.replaceAll(/(?<=-n )quorate|(?<=(?:quorate|members)\.)quorate/g, namespace);
  await deploy.run(step(guide, "docker build", { [`docker push ${image}`]: "" }));
  await loadImage(deploy, image);
  await deploy.run(renamed(step(guide, "tls init")));
  shell.replace("kustomization.yaml", "namespace: quorate", `namespace: ${namespace}`);
  // The rule for separate machines cannot hold on one machine, but the server can validate it.
  await shell.run("kubectl apply --dry-run=server --warnings-as-errors -f nodes.yaml");
  shell.replace("nodes.yaml", /^ {6}affinity:\n(?: {8}.*\n)+/m, "");
  lowerRequests(shell, "nodes.yaml");
  lowerRequests(shell, "restore.yaml");
  return { shell, namespace, renamed, follow: (script: string) => shell.run(renamed(script)) };
}

async function startWriter({ shell, namespace }: Site, { retries = false } = {}): Promise<Writer> {
  const longNames = ["", ".svc", ".svc.cluster.local"].map((end) => `quorate.${namespace}${end}`);
  const writer = new Writer(shell, {
    kind: "service",
    node: await startClientPod(shell, image),
    urls: ["quorate", ...longNames].map((host) => `https://${host}:8101`),
    retries,
    token: shell.read("app.token"),
    ca: shell.read("tls/ca.pem"),
  });
  await writer.progress();
  return writer;
}

/**
 * Checks the cluster through a port-forward, and then runs `next` in the same shell. We retry once
 * if the `status` request times out, which can happen on an overloaded host.
 */
async function check({ shell, renamed, follow }: Site, next = ""): Promise<string> {
  const command = renamed(step(guide, "port-forward", { " 8101": " :8101" }));
  using forwarded = await forwardPort(shell, command);
  const script = step(guide, "members wait", { "8101": forwarded.port }) + `\n${next}`;
  return await follow(script).catch((error: unknown) => {
    if (!String(error).includes("aborted due to timeout")) throw error;
    return follow(script);
  });
}

async function startRestored(site: Site): Promise<void> {
  await site.follow(step(restoreGuide, "for claim in"));
  await site.follow(step(restoreGuide, "--replicas 1"));
  expect(await check(site)).toContain("3 voters");
}

/** Checks that each advertised name resolves, and that the nodes' certificate covers it. */
async function expectAdvertisedAddressesToWork({ shell }: Site, writer: Writer): Promise<void> {
  const { text } = await writer.request("/v1/status");
  const members: readonly { readonly http: string | null }[] = JSON.parse(text).members;
  const urls = new Set(members.flatMap(({ http }) => http ?? []));
  expect(urls.size).toBe(3);
  for (const url of urls) {
    // Poll, because DNS may still have the address of a pod that has just been replaced.
    const probe = `kubectl exec -i client -- node --eval '
      tls.setDefaultCACertificates([fs.readFileSync(0, "utf8")]);
      fetch("${url}/livez").then(({ status }) => console.log(status))' < tls/ca.pem`;
    await expect.poll(() => shell.run(probe)).toBe("200\n");
  }
}
