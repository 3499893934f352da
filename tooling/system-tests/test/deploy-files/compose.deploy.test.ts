// Follows the guides for Compose on a real engine, while a client writes.
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, test } from "vitest";
import { startBucket } from "../../src/deploy-files/bucket.ts";
import { ComposeService, guide } from "../../src/deploy-files/compose-service.ts";
import {
  buildWithCompose,
  isolateCompose,
  nodeBeside,
  recordRestarts,
} from "../../src/deploy-files/compose.ts";
import { copyProject, readmeOf } from "../../src/deploy-files/projects.ts";
import type { Shell } from "../../src/deploy-files/shell.ts";
import { step } from "../../src/deploy-files/steps.ts";
import { Writer } from "../../src/deploy-files/writer.ts";

const inTurn = (nodes: string[]) => nodes.flatMap((node) => [`${node} stop`, `${node} healthy`]);
const allArchived = /index \d+ +lag 0 ms/;

test("the service loses no write in a rolling restart, with lost volumes, or in a restore", async () => {
  const nodes = ["n1", "n2", "n3"];
  const service = await ComposeService.prepare();
  const { shell } = service;
  await shell.run(step(guide, "counter add hits"));
  const writer = await service.startWriter(nodes);
  await expect.poll(() => shell.run("ls backups")).toMatch(/\.snapshot$/m);

  await service.configureArchive();
  const restarts = recordRestarts(shell);
  await shell.run(step(guide, "--force-recreate"));
  await expect.poll(() => restarts).toEqual(inTurn(nodes));

  for (const node of nodes) {
    await service.loseDisk(node);
    await writer.progress();
    await shell.run(`docker compose up --wait ${node}`);
  }
  expect(await writer.lost()).toEqual([]);

  await expect.poll(() => service.follow("quorate status")).toMatch(allArchived);
  await shell.run(step(guide, "n1 restore"));
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

test("the service can be backed up, recovered and given new certificates with the guides' commands", async () => {
  const service = await ComposeService.prepare();
  const { shell } = service;
  await service.configureArchive();
  await shell.run(step(guide, "counter add hits"));
  const writer = await service.startWriter(["n1", "n2", "n3"]);
  await writer.pause();
  await expect.poll(() => service.follow("quorate status")).toMatch(allArchived);

  await service.follow(
    step("docs/operate/backup-files.md", "snapshot save", { FILE: "saved.snapshot" }),
  );
  await service.follow(step("docs/operate/archive.md", "archive verify"));
  expect(await shell.run("ls -d drill saved.snapshot")).toBe("drill\nsaved.snapshot\n");

  await service.loseDisk("n1");
  await service.loseDisk("n3");
  await service.follow(`${step(guide, "export QUORATE_DATA")}\n${step(guide, "--yes")}`);
  await writer.progress();
  expect(await writer.lost()).toEqual([]);

  const oldAuthority = shell.read("config/ca.pem");
  shell.write("copy-certificates.sh", "#!/bin/sh\ncp tls/ca.pem tls/server*.pem config/\n");
  await shell.run("chmod +x copy-certificates.sh");
  await service.follow(step("docs/operate/rotate.md", "tls rotate"));
  expect(shell.read("config/ca.pem")).not.toContain(oldAuthority);
  await service.follow("quorate members wait");
});

test.each(["app", "sqlite"] as const)(
  "the template %s loses no write in a rolling restart, with lost volumes, or in a restore or recovery",
  async (kind) => {
    const readme = readmeOf(kind);
    const nodes = ["a", "b", "c"];
    const project = await copyProject(kind);
    const bucket = await startBucket(project);
    await project.run(step(readme, "openssl rand"));
    const shell = isolateCompose(project);
    const image = await buildWithCompose(shell, kind);
    await shell.run(step(readme, "docker compose cp a:/data/backups"));
    const urls = nodes.map((node) => `http://${node}:8080`);
    const writer = new Writer(shell, { kind, node: nodeBeside(image), urls });
    await writer.progress();
    expect(await shell.run("ls backups")).not.toBe("");

    shell.write(".env", shell.read(".env") + bucket.envFile);
    const restarts = recordRestarts(shell);
    await shell.run(step(readme, "--force-recreate"));
    await expect.poll(() => restarts).toEqual(inTurn(nodes));

    for (const node of nodes) {
      await loseVolume(shell, node);
      await writer.progress();
      await shell.run(`docker compose up --wait ${node}`);
    }
    expect(await writer.lost()).toEqual([]);

    await expect.poll(() => shell.run("docker compose exec a quorate status")).toMatch(allArchived);
    if (kind === "sqlite") await expectExport(shell, writer);
    await loseVolume(shell, "c");
    await shell.run(step(readme, "run --rm a quorate restore", { BUCKET: "shop" }));
    await writer.progress();
    expect(await writer.lost()).toEqual([]);

    // The check above read from every node, so `b` has all of the writes.
    await loseVolume(shell, "a");
    await loseVolume(shell, "c");
    await shell.run(step(readme, "quorate recover"));
    await writer.progress();
    expect(await writer.lost()).toEqual([]);
  },
);

async function loseVolume(shell: Shell, node: string): Promise<void> {
  await shell.run(`
    docker rm --force $(docker compose ps --quiet ${node})
    docker volume rm "$COMPOSE_PROJECT_NAME"_data-${node}`);
}

/** Exports the database as it is now, and checks that the copy has every acknowledged write. */
async function expectExport(shell: Shell, writer: Writer): Promise<void> {
  const seats = [...writer.acknowledged];
  const now = { "2027-01-15T09:41Z": new Date().toISOString() };
  await writer.progress();
  await writer.pause();
  await expect.poll(() => shell.run("docker compose exec a quorate status")).toMatch(allArchived);
  await shell.run(step(readmeOf("sqlite"), "/data/before.db", now));
  using before = new DatabaseSync(join(shell.folder, "before.db"));
  const rows = before.prepare("select seat from bookings").all();
  expect(rows.map(({ seat }) => seat)).toEqual(expect.arrayContaining(seats));
}
