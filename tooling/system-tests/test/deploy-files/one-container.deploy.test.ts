// The commonest use of an archive: one machine, and a bucket.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, onTestFinished, test } from "vitest";
import { startBucket } from "../../src/deploy-files/bucket.ts";
import { buildImage, copyProject, readmeOf } from "../../src/deploy-files/projects.ts";
import { step } from "../../src/deploy-files/steps.ts";
import { Writer } from "../../src/deploy-files/writer.ts";

test("a database returns from three lost volumes, and its first life stays restorable", async () => {
  const readme = readmeOf("sqlite");
  const name = `quorate-test-${randomUUID().slice(-8)}`;
  const shell = await copyProject("sqlite");
  const image = await buildImage(shell, "sqlite");
  const bucket = await startBucket(shell);
  await shell.run(step(readme, "openssl rand"));
  shell.write(".env", shell.read(".env") + bucket.envFile);
  const start = step(readme, "docker run --detach", {
    seats: name,
    "-p 127.0.0.1:8080:8080": `--network ${name}`,
  });
  const loseVolume = `docker rm --force ${name}; docker volume rm ${name}`;
  await shell.run(`docker network create ${name}`);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.log(await shell.run(`docker logs ${name} 2>&1`));
    await shell.run(`${loseVolume}; docker network rm ${name}; docker rmi ${name}`);
  });
  await shell.run(start);
  const node = `docker run --rm -i --network ${name} ${image} node`;
  const writer = new Writer(shell, { kind: "sqlite", node, urls: [`http://${name}:8080`] });
  const quorate = (words: string) => shell.run(`docker exec ${name} quorate ${words}`);
  const writeAndArchive = async () => {
    await writer.progress();
    await writer.pause();
    await expect.poll(() => quorate("status")).toMatch(/index \d+ +lag 0 ms/);
  };

  await writeAndArchive();
  const moment = new Date().toISOString();
  const seatsAtMoment = [...writer.acknowledged];
  for (let loss = 1; loss <= 3; loss++) {
    await writeAndArchive();
    await shell.run(loseVolume);
    await shell.run(start);
    await expect.poll(() => shell.run(`docker logs ${name} 2>&1`)).toContain("quorate restore");
    await shell.run(step(readme, "docker stop seats", { seats: name }));
    expect(await writer.lost()).toEqual([]);
  }
  await writeAndArchive();

  await quorate(`restore ${bucket.url} --at ${moment} --to /data/before.db`);
  await shell.run(`docker cp ${name}:/data/before.db .`);
  using before = new DatabaseSync(join(shell.folder, "before.db"));
  const rows = before.prepare("select seat from bookings order by rowid").all();
  expect(rows.map(({ seat }) => seat)).toEqual(seatsAtMoment);
});
