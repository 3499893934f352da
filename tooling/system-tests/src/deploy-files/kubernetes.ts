// Gives each test its own namespace in the Kubernetes cluster set by `QUORATE_TEST_KUBECONFIG`.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished } from "vitest";
import type { Shell } from "./shell.ts";
import { required } from "./variables.ts";

type Isolated = { readonly shell: Shell; readonly namespace: string };

/** Returns a shell in which `kubectl` uses a new namespace, which is deleted when the test ends. */
export async function isolateKubernetes(parent: Shell): Promise<Isolated> {
  const namespace = `quorate-test-${randomUUID().slice(-8)}`;
  const folder = temporaryDirectory();
  const shell = parent.in(".", {
    GIVEN: required("QUORATE_TEST_KUBECONFIG"),
    KUBECONFIG: join(folder, "kubeconfig"),
    KUBECACHEDIR: folder,
  });
  await shell.run(`
    kubectl --kubeconfig "$GIVEN" config view --minify --flatten > "$KUBECONFIG"
    kubectl config set-context --current --namespace ${namespace}
    kubectl create namespace ${namespace} --save-config
    kubectl label namespace ${namespace} pod-security.kubernetes.io/{enforce,warn}=restricted`);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.log(await describePods(shell));
    await deleteNamespace({ shell, namespace });
  });
  return { shell, namespace };
}

/** Loads an image directly into the cluster, in place of `docker push`. */
export async function loadImage(shell: Shell, image: string): Promise<void> {
  await shell.run(`${required("QUORATE_TEST_LOAD_IMAGE")} ${image}`);
}

/**
 * Lowers a manifest's resource requests so that five pods fit on a small host. Limits are
 * unchanged.
 */
export function lowerRequests(shell: Shell, manifest: string): void {
  shell.replace(manifest, /requests: \{ cpu.*/g, "requests: { cpu: 200m, memory: 64Mi }");
}

/** Starts a pod named `client`, and returns a command that runs Node.js inside it. */
export async function startClientPod(shell: Shell, image: string): Promise<string> {
  await startIdlePod(shell, { name: "client", image });
  return "kubectl exec -i client -- node";
}

/** `secret` is mounted where the Prometheus Operator would put it. */
type IdlePod = { readonly name: string; readonly image: string; readonly secret?: string };

export async function startIdlePod(shell: Shell, { name, image, secret }: IdlePod): Promise<void> {
  const securityContext = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    seccompProfile: { type: "RuntimeDefault" },
  };
  const volumes = secret === undefined ? [] : [{ name: secret, secret: { secretName: secret } }];
  const volumeMounts = volumes.map((volume) => ({
    name: volume.name,
    mountPath: `/etc/prometheus/secrets/${volume.name}`,
  }));
  const containers = [
    { name, image, command: ["sleep", "infinity"], securityContext, volumeMounts },
  ];
  const spec = { containers, volumes, terminationGracePeriodSeconds: 1 };
  await shell.run(`
    kubectl run ${name} --image ${image} --overrides '${JSON.stringify({ spec })}'
    kubectl wait --for condition=Ready pod/${name} --timeout 5m`);
}

/** Runs a `kubectl port-forward` command until the result is disposed. `port` is the local port. */
export async function forwardPort(
  shell: Shell,
  command: string,
): Promise<Disposable & { readonly port: string }> {
  const child = shell.start(`exec ${command} 2>&1`);
  const stop = () => void child.kill();
  onTestFinished(stop);
  let output = "";
  child.stdout.on("data", (bytes) => (output += bytes));
  const listening = /Forwarding from 127\.0\.0\.1:(\d+) /;
  await expect.poll(() => output).toMatch(listening);
  return { port: listening.exec(output)?.[1] ?? "", [Symbol.dispose]: stop };
}

/** Scales a StatefulSet and waits until it has exactly `replicas` pods, all of them ready. */
export async function scale(shell: Shell, name: string, replicas: number): Promise<void> {
  await shell.run(`
    kubectl scale statefulset/${name} --replicas ${replicas}
    kubectl wait statefulset/${name} --for jsonpath={.status.replicas}=${replicas} --timeout 5m
    kubectl rollout status statefulset/${name} --timeout 5m`);
}

export function volumeOf(shell: Shell, pod: string): Promise<string> {
  return shell.run(`kubectl get pvc/data-${pod} -o jsonpath={.spec.volumeName}`);
}

/** Waits until each of the first three pods has logged `text` since it last started. */
export async function untilLogged(shell: Shell, name: string, text: string): Promise<void> {
  for (const pod of [`${name}-0`, `${name}-1`, `${name}-2`]) {
    await expect.poll(() => shell.run(`kubectl logs ${pod}`), { interval: 5000 }).toContain(text);
  }
}

/** Returns the restart count of each node's container, for example "0 1 0". */
export function countRestarts(shell: Shell): Promise<string> {
  const counts = "{.items[*].status.containerStatuses[0].restartCount}";
  return shell.run(`kubectl get pods -l app.kubernetes.io/name -o jsonpath='${counts}'`);
}

function describePods(shell: Shell): Promise<string> {
  return shell.run(`
    kubectl get pods,pvc
    kubectl events --types Warning | tail -n 20
    kubectl logs -l app.kubernetes.io/name --prefix --tail 20 || true`);
}

/** Deletes the namespace, along with any volumes that a guide's steps marked as retained. */
async function deleteNamespace({ shell, namespace }: Isolated): Promise<void> {
  const ownVolumes = `{.items[?(@.spec.claimRef.namespace=="${namespace}")].metadata.name}`;
  await shell.run(`
    kubectl get pv -o jsonpath='${ownVolumes}' |
      xargs -r kubectl patch pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
    kubectl delete namespace ${namespace}`);
}
