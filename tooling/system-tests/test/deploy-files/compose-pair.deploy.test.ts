// Follows the guides for a two-node cluster under Compose on a real engine, while a client writes.
import { expect, test } from "vitest";
import { ComposeService, guide } from "../../src/deploy-files/compose-service.ts";
import { step } from "../../src/deploy-files/steps.ts";

const pairGuide = "docs/deploy/pair.md";
const nodes = ["n1", "n2"];
const allArchived = /index \d+ +lag 0 ms/;
const healthy = "tolerates 1 more failure";

test("a pair continues without either node, and loses no write with lost volumes or in a restore", async () => {
  const { service, shell, writer, status } = await startPair();
  expect(await shell.run("docker compose ps --services | sort")).toBe("backup\nn1\nn2\n");

  for (const node of nodes) {
    await expect.poll(status).toContain(healthy);
    await service.loseDisk(node);
    await writer.progress();
    expect(await service.followUntilExit("quorate doctor", 1)).toContain("QUORATE_ON_ONE_DISK");
    await shell.run(`docker compose up --wait ${node}`);
  }
  expect(await writer.lost()).toEqual([]);

  await expect.poll(status).toMatch(allArchived);
  await shell.run(step(guide, "n1 restore"));
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
});

test("if a node loses its disk after running alone, the archive is ahead and can be restored", async () => {
  const { service, shell, writer, status } = await startPair();
  await shell.run("docker compose kill n1");
  await writer.progress();
  await writer.pause();
  await expect.poll(status).toMatch(allArchived);
  await service.loseDisk("n2");
  await shell.run("docker compose start n1");
  const doctor = () => service.follow("quorate doctor || true");
  await expect.poll(doctor).toContain("QUORATE_NO_LEADER/partnerRanAlone");
  const whileRunning = await service.followUntilExit("quorate recover --into recovered", 1);
  expect(whileRunning).toContain("QUORATE_DATA_LOCKED");

  const { archiveIndex, survivorIndex } = await compareCopies(service, "n1");
  expect(archiveIndex).toBeGreaterThan(survivorIndex);

  await shell.run("mv data data-old; mkdir data");
  await service.follow(step("docs/operate/backup.md", "--data data/1", { "data/1": "data/n1" }));
  await shell.run("docker compose up --wait");
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
  await expect.poll(status).toContain(healthy);
});

test("if the archive is behind when a node loses its disk, the survivor can be recovered", async () => {
  const { service, shell, writer, status } = await startPair("QUORATE_ARCHIVE_INTERVAL_MS=600000");
  await writer.progress();
  await writer.pause();
  await shell.run("docker compose kill n1 n2");
  await service.loseDisk("n1");

  const { archiveIndex, survivorIndex } = await compareCopies(service, "n2");
  expect(survivorIndex).toBeGreaterThan(archiveIndex);

  await service.follow(`${step(guide, "export QUORATE_DATA")}\n${step(guide, "--yes")}`);
  await writer.progress();
  expect(await writer.lost()).toEqual([]);
  await expect.poll(status).toContain(healthy);
});

async function startPair(archiveSettings = "") {
  const service = await ComposeService.prepare();
  const { shell } = service;
  await service.configureArchive();
  shell.write("archive.env", shell.read("archive.env") + archiveSettings);
  await shell.run(step(guide, "pair.yaml"));
  const writer = await service.startWriter(nodes);
  const status = () => service.follow("quorate status || true");
  await expect.poll(status).toContain(healthy);
  return { service, shell, writer, status };
}

/** Stops the nodes and runs the pair guide's commands to find the last index in each copy. */
async function compareCopies(service: ComposeService, survivor: string) {
  const select = step(guide, "export QUORATE_DATA", { n2: survivor });
  const compare = step(pairGuide, "archive list");
  // A dry run of `recover` exits with code 2, so that a script can't mistake it for a recovery.
  const output = await service.followUntilExit(`${select}\n${compare}`, 2);
  expect(await service.shell.run("ls")).not.toContain("recovered");
  return {
    archiveIndex: Number(/\d+ to (\d+)$/m.exec(output)?.[1]),
    survivorIndex: Number(/ends at index (\d+)/.exec(output)?.[1]),
  };
}
