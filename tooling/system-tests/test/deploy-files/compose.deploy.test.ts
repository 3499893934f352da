// Follows the guides for Compose on a real engine, while a client writes.
import { expect, test } from "vitest";
import { startBucket } from "../../src/deploy-files/bucket.ts";
import { isolateCompose, nodeBeside, recordRestarts } from "../../src/deploy-files/compose.ts";
import {
  allowFirstStart,
  buildImage,
  copyProject,
  readmeOf,
} from "../../src/deploy-files/projects.ts";
import { step } from "../../src/deploy-files/steps.ts";
import { Writer } from "../../src/deploy-files/writer.ts";

const guide = "docs/deploy/compose.md";
const inTurn = (nodes: string[]) => nodes.flatMap((node) => [`${node} stop`, `${node} healthy`]);
const allArchived = /index \d+ +lag 0 ms/;

test("the service loses no write in a rolling restart, with lost volumes, or in a restore", async () => {
  const nodes = ["n1", "n2", "n3"];
  const deploy = await copyProject("service");
  const image = await buildImage(deploy, "service");
  const bucket = await startBucket(deploy);
  allowFirstStart(deploy, "compose/config/cluster.json");
  await deploy.run(step(guide, "tls init"));
  const shell = isolateCompose(deploy.in("compose"));
  await shell.run(step(guide, "counter add hits"));
  const writer = new Writer(shell, {
    kind: "service",
    node: nodeBeside(image),
    urls: nodes.map((node) => `https://${node}:8101`),
    token: shell.read("operator.token"),
    ca: shell.read("tls/ca.pem"),
  });
  await writer.progress();
  await expect.poll(() => shell.run("ls backups")).toMatch(/\.snapshot$/m);

  shell.write("archive.env", bucket.envFile);
  const restarts = recordRestarts(shell);
  await shell.run(step(guide, "--force-recreate"));
  await expect.poll(() => restarts).toEqual(inTurn(nodes));

  for (const node of nodes) {
    await shell.run(`docker rm --force $(docker compose ps --quiet ${node}); rm -r data/${node}`);
    await writer.progress();
    await shell.run(`docker compose up --wait ${node}`);
  }
  expect(await writer.lost()).toEqual([]);

  await expect.poll(() => shell.run("docker compose run --rm cli status")).toMatch(allArchived);
  await shell.run(step(guide, "n1 restore"));
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

test("a pair continues without either node, and loses no write with lost volumes or in a restore", async () => {
  const nodes = ["n1", "n2"];
  const deploy = await copyProject("service");
  const image = await buildImage(deploy, "service");
  const bucket = await startBucket(deploy);
  allowFirstStart(deploy, "compose/config/cluster.json");
  await deploy.run(step(guide, "tls init"));
  const shell = isolateCompose(deploy.in("compose"));
  shell.write("archive.env", bucket.envFile);
  await shell.run(step(guide, "pair.yaml"));
  expect(await shell.run("docker compose ps --services | sort")).toBe("backup\nn1\nn2\n");
  const writer = new Writer(shell, {
    kind: "service",
    node: nodeBeside(image),
    urls: nodes.map((node) => `https://${node}:8101`),
    token: shell.read("operator.token"),
    ca: shell.read("tls/ca.pem"),
  });
  const status = () => shell.run("docker compose run --rm cli status");
  await writer.progress();

  for (const node of nodes) {
    await expect.poll(status).toContain("tolerates 1 more failure");
    await shell.run(`docker rm --force $(docker compose ps --quiet ${node}); rm -r data/${node}`);
    await writer.progress();
    await shell.run(`docker compose up --wait ${node}`);
  }
  expect(await writer.lost()).toEqual([]);

  await expect.poll(status).toMatch(allArchived);
  await shell.run(step(guide, "n1 restore"));
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

test.each(["app", "sqlite"] as const)(
  "the template %s loses no write in a rolling restart, with lost volumes, or in a restore",
  async (kind) => {
    const readme = readmeOf(kind);
    const nodes = ["a", "b", "c"];
    const project = await copyProject(kind);
    const image = await buildImage(project, kind);
    const bucket = await startBucket(project);
    await project.run(step(readme, "openssl rand"));
    const shell = isolateCompose(project);
    await shell.run(step(readme, "docker compose cp"));
    const urls = nodes.map((node) => `http://${node}:8080`);
    const writer = new Writer(shell, { kind, node: nodeBeside(image), urls });
    await writer.progress();
    expect(await shell.run("ls backups")).not.toBe("");

    shell.write(".env", shell.read(".env") + bucket.envFile);
    const restarts = recordRestarts(shell);
    await shell.run(step(readme, "--force-recreate"));
    await expect.poll(() => restarts).toEqual(inTurn(nodes));

    for (const node of nodes) {
      await shell.run(`docker rm --force $(docker compose ps --quiet ${node})`);
      await shell.run(`docker volume rm "$COMPOSE_PROJECT_NAME"_data-${node}`);
      await writer.progress();
      await shell.run(`docker compose up --wait ${node}`);
    }
    expect(await writer.lost()).toEqual([]);

    await expect.poll(() => shell.run("docker compose exec a quorate status")).toMatch(allArchived);
    await shell.run(step(readme, "docker compose stop", { BUCKET: "shop" }));
    await writer.progress();
    expect(await writer.lost()).toEqual([]);
  },
);
