// Helpers for running a Compose project without its names or ports clashing with other projects on
// the same Docker engine.
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import type { Kind } from "./projects.ts";
import type { Shell } from "./shell.ts";

/**
 * Returns a shell for the Compose project in `parent`'s directory. The project is torn down when
 * the test ends.
 */
export function isolateCompose(parent: Shell): Shell {
  const shell = parent.in(".", { COMPOSE_PROJECT_NAME: `quorate-test-${randomUUID().slice(-8)}` });
  shell.replace("compose.yaml", /"127\.0\.0\.1:\d+:/g, '"127.0.0.1::');
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.log(await shell.run("docker compose logs -n 40"));
    await shell.run("docker compose --profile '*' down --volumes --timeout 0");
    // Avoid `down --rmi`, which removes images concurrently and can fail if they share layers.
    await shell.run(`
      docker images --format '{{.Repository}}' "$COMPOSE_PROJECT_NAME-*" | xargs -r docker rmi`);
  });
  return shell;
}

/**
 * Builds the first node's image, and returns a tag for it that outlives the project. The tag keeps
 * the layers cached, so the packages aren't reinstalled for every service in every test.
 * `buildImage` wouldn't help, because Compose doesn't always reuse the layers from `docker build`.
 */
export async function buildWithCompose(shell: Shell, kind: Kind): Promise<string> {
  const node = kind === "service" ? "n1" : "a";
  const image = `quorate-test-compose-${kind}:0.1.0`;
  await shell.run(`
    docker compose build ${node}
    docker tag "$COMPOSE_PROJECT_NAME"-${node} ${image}`);
  return image;
}

/** Returns a command that runs Node.js in a container on the project's network. */
export function nodeBeside(image: string): string {
  return `docker run --rm -i --network "$COMPOSE_PROJECT_NAME"_default --entrypoint node ${image}`;
}

/** Returns a live array of container events, such as "n1 stop" and "n1 healthy". */
export function recordRestarts(shell: Shell): readonly string[] {
  const events = shell.start(`exec docker events --since ${Date.now() / 1000} \
    --filter label=com.docker.compose.project="$COMPOSE_PROJECT_NAME" \
    --filter event=stop --filter event=health_status \
    --format '{{index .Actor.Attributes "com.docker.compose.service"}} {{.Action}}'`);
  onTestFinished(() => void events.kill());
  const restarts: string[] = [];
  const lines = createInterface({ input: events.stdout });
  lines.on("line", (line) => restarts.push(line.replace("health_status: ", "")));
  return restarts;
}
