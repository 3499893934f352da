// Follows the README of each template on a real Kubernetes, while a client writes.
import { expect, test } from "vitest";
import { startBucket } from "../../src/deploy-files/bucket.ts";
import {
  countRestarts,
  isolateKubernetes,
  loadImage,
  lowerRequests,
  scale,
  startClientPod,
  untilLogged,
  volumeOf,
} from "../../src/deploy-files/kubernetes.ts";
import { buildImage, copyProject, readmeOf } from "../../src/deploy-files/projects.ts";
import { step } from "../../src/deploy-files/steps.ts";
import { Writer } from "../../src/deploy-files/writer.ts";

const strictly = { "kubectl apply": "kubectl apply --warnings-as-errors" };
const fromArchive = { BUCKET: "shop" };
const fromSingleCopy = {
  "kubectl exec seats-restore -- quorate restore s3://BUCKET/production": "",
  "# kubectl": "kubectl",
  FILE: "backups/*",
};

test.each([
  { kind: "app", source: fromSingleCopy },
  { kind: "sqlite", source: fromArchive },
] as const)(
  "the template $kind loses no write in a rolling restart, with lost volumes, or in a restore",
  async ({ kind, source }) => {
    const readme = readmeOf(kind);
    const { shell, image } = await startAfterMistake(kind);
    const node = await startClientPod(shell, image);
    const writer = new Writer(shell, { kind, node, urls: ["http://seats"] });
    await writer.progress();

    const bucket = await startBucket(shell);
    shell.write(".env", shell.read(".env") + bucket.envFile);
    await shell.run(step(readme, "create secret"));
    await shell.run(step(readme, "rollout restart"));
    for (const pod of ["seats-0", "seats-1", "seats-2"]) {
      await writer.progress();
      const volume = await volumeOf(shell, pod);
      await shell.run(step(readme, "delete pvc", { "seats-1": pod }));
      expect(await volumeOf(shell, pod)).not.toBe(volume);
    }
    expect(await writer.lost()).toEqual([]);

    // The fourth pod leaves a claim with the old cluster, which must not block later growth.
    await scale(shell, "seats", 4);
    await scale(shell, "seats", 3);
    const status = () => shell.run("kubectl exec seats-0 -- quorate status");
    await expect.poll(status).toMatch(/index \d+ +lag 0 ms/);
    await shell.run(step(readme, "kubectl cp seats-0"));
    await shell.run(step(readme, "--replicas 0", { ...strictly, ...source }));
    await shell.run(step(readme, "--replicas 1"));
    await scale(shell, "seats", 4);
    await writer.progress();
    expect(await writer.lost()).toEqual([]);
  },
);

/** Deploys without permission to bootstrap, and then corrects that. */
async function startAfterMistake(kind: "app" | "sqlite") {
  const readme = readmeOf(kind);
  const { shell } = await isolateKubernetes(await copyProject(kind));
  const image = await buildImage(shell, kind);
  await loadImage(shell, image);
  shell.replace("kubernetes.yaml", "seats:0.1.0", image);
  shell.replace("kubernetes-restore.yaml", "seats:0.1.0", image);
  lowerRequests(shell, "kubernetes.yaml");

  await shell.run(step(readme, "openssl rand", { "+ 7_200_000": "- 7_200_000" }));
  await shell.run(step(readme, "create secret", strictly));
  await untilLogged(shell, "seats", "has passed");

  await shell.run(step(readme, "openssl rand"));
  await shell.run(step(readme, "create secret"));
  await shell.run("kubectl rollout status statefulset/seats --timeout 8m");
  expect(await countRestarts(shell)).toBe("1 1 1");
  return { shell, image };
}
