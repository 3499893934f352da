// A namespace for one test, in the cluster that `QUORATE_TEST_KUBECONFIG` names.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished } from "vitest";
import type { Shell } from "./shell.ts";
import { required } from "./variables.ts";

type Isolated = { readonly shell: Shell; readonly namespace: string };

/** Resolves with a shell whose `kubectl` uses a new namespace, which ends with the test. */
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

/** Stands in for `docker push`. */
export async function loadImage(shell: Shell, image: string): Promise<void> {
  await shell.run(`${required("QUORATE_TEST_LOAD_IMAGE")} ${image}`);
}

/** Lets five pods of a manifest share a small machine. Their limits stay. */
export function lowerRequests(shell: Shell, manifest: string): void {
  shell.replace(manifest, /requests: \{ cpu.*/g, "requests: { cpu: 200m, memory: 64Mi }");
}

/** Starts the pod `client`, and resolves with the command that runs Node in it. */
export async function startClientPod(shell: Shell, image: string): Promise<string> {
  const securityContext = {
    runAsNonRoot: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    seccompProfile: { type: "RuntimeDefault" },
  };
  const containers = [{ name: "client", image, command: ["sleep", "infinity"], securityContext }];
  const spec = { containers, terminationGracePeriodSeconds: 1 };
  await shell.run(`
    kubectl run client --image ${image} --overrides '${JSON.stringify({ spec })}'
    kubectl wait --for condition=Ready pod/client --timeout 5m`);
  return "kubectl exec -i client -- node";
}

/** Resolves when the StatefulSet has exactly that many pods, and all are ready. */
export async function scale(shell: Shell, name: string, replicas: number): Promise<void> {
  await shell.run(`
    kubectl scale statefulset/${name} --replicas ${replicas}
    kubectl wait statefulset/${name} --for jsonpath={.status.replicas}=${replicas} --timeout 5m
    kubectl rollout status statefulset/${name} --timeout 5m`);
}

export function volumeOf(shell: Shell, pod: string): Promise<string> {
  return shell.run(`kubectl get pvc/data-${pod} -o jsonpath={.spec.volumeName}`);
}

/** Resolves when each of the first three pods has logged the text since its last start. */
export async function untilLogged(shell: Shell, name: string, text: string): Promise<void> {
  for (const pod of [`${name}-0`, `${name}-1`, `${name}-2`]) {
    await expect.poll(() => shell.run(`kubectl logs ${pod}`), { interval: 5000 }).toContain(text);
  }
}

/** Resolves with the number of restarts of each node's container, such as "0 1 0". */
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

/** Also deletes the volumes that the steps of a guide have retained. */
async function deleteNamespace({ shell, namespace }: Isolated): Promise<void> {
  const ownVolumes = `{.items[?(@.spec.claimRef.namespace=="${namespace}")].metadata.name}`;
  await shell.run(`
    kubectl get pv -o jsonpath='${ownVolumes}' |
      xargs -r kubectl patch pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
    kubectl delete namespace ${namespace}`);
}
