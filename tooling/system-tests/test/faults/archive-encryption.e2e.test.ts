// Real processes encrypt their archive on a real S3 server, while an operator changes their keys.

import type { NodeStatus } from "@quorate/counter";
import {
  anyArchiveKey,
  archiveKeys,
  filesContaining,
  keyFileWith,
} from "@quorate/testkit/archive-keys";
import { S3Server, s3Credentials, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, onTestFailed, test } from "vitest";
import { soon } from "../../src/service/instances.ts";
import { Site } from "../../src/service/site.ts";

beforeEach(skipWithoutS3Server);
beforeEach(() => void Object.assign(process.env, s3Credentials));

/** The name of the counter that the tests write to, which is easy to search the bucket for. */
const SECRET = "the-secret-recipe";
const { right, wrong, retired } = archiveKeys;

test("a leader with `none` or the wrong key is reported, and nothing leaks", async () => {
  await using s3 = await S3Server.start();
  const site = await createSite(s3, ["n1", "n2", "n3"]);
  await Promise.all(["n1", "n2", "n3"].map((id) => restart(site, id, { archiveKey: right })));
  await site.quorate(`counter add ${SECRET}`);
  await site.quorate("snapshot take");
  await untilArchived(site, "n1");
  const outputs: string[] = [];

  for (const keys of [{ archiveKey: "none" }, { archiveKey: wrong }]) {
    await restart(site, "n3", keys);
    await expect.poll(() => deniedNodes(site)).toEqual(["n3"]);
    await untilLeader(site, "n3", () => true);
    await site.quorate(`counter add ${SECRET}`);
    await untilUploadsAreOverdue(site, "n3");
    expect(await deniedNodes(site)).toEqual(["n3"]);
    outputs.push(...(await diagnosticsOf(site)));
  }
  await restart(site, "n3", { archiveKeyFile: keyFileWith(right) });
  await untilArchived(site, "n3");

  await expect.poll(() => deniedNodes(site)).toEqual([]);
  await site.stop(["n1", "n2", "n3"]);
  expect(filesContaining(s3.directory, SECRET)).toEqual([]);
  expect(filesContaining(s3.directory, "AGE-SECRET-KEY")).toEqual([]);
  expect([...outputs, ...Object.values(site.logs)].join("\n")).not.toMatch(anyArchiveKey);
  site.env["QUORATE_ARCHIVE_KEY"] = right;
  await site.quorate("archive verify");
  expect(await restoredCount(site, "")).toBe(3);
});

test("restores are exact after encrypting an existing archive and rotating its key", async () => {
  await using s3 = await S3Server.start();
  const site = await createSite(s3, ["n1"]);
  const keyLists = ["none", `${retired},none`, `${right},${retired},none`];
  const indexes: number[] = [];
  const plainObjects: (readonly string[])[] = [];

  for (const archiveKey of keyLists) {
    await restart(site, "n1", { archiveKey });
    await site.quorate(`counter add ${SECRET}`);
    indexes.push((await statusOf(site, "n1")).commitIndex);
    await site.quorate(`counter add ${SECRET}`);
    await site.quorate("snapshot take");
    await untilArchived(site, "n1");
    await site.stop(["n1"]);
    plainObjects.push(filesContaining(s3.directory, SECRET));
  }

  const [beforeEncryption] = plainObjects;
  expect(beforeEncryption).not.toEqual([]);
  expect(plainObjects.at(-1)).toEqual(beforeEncryption);
  site.env["QUORATE_ARCHIVE_KEY"] = `${right},none`;
  await expect(site.quorate("archive verify")).rejects.toThrow("is encrypted with key ID");
  site.env["QUORATE_ARCHIVE_KEY"] = `${right},${retired},none`;
  await site.quorate("archive verify");
  const counts: number[] = [];
  for (const index of indexes) counts.push(await restoredCount(site, ` --index ${index}`));
  expect(counts).toEqual([1, 3, 5]);
});

async function createSite(s3: S3Server, ids: readonly string[]): Promise<Site> {
  const site = await Site.create();
  onTestFailed(() => console.error(Object.values(site.logs).join("\n")));
  const memberAt = (id: string) => ({ peer: site.addressOf(id).peer, http: urlOf(site, id) });
  const members = Object.fromEntries(ids.map((id) => [id, memberAt(id)]));
  const archive = s3.urlOf("production");
  const data = site.path("~/{id}");
  site.configure("~/cluster.json", { members, data, archive, archiveIntervalMs: 100 });
  site.configure("~/restored.json", { members: { n1: memberAt("n1") } });
  site.env["QUORATE_ARCHIVE"] = archive;
  site.env["QUORATE_ENDPOINTS"] = ids.map((id) => urlOf(site, id)).join();
  return site;
}

function urlOf(site: Site, id: string): string {
  return site.addressOf(id).http.replace("https", "http");
}

async function restart(site: Site, id: string, keys: object): Promise<void> {
  await site.stop([id]);
  site.configure(`~/${id}.json`, keys, "~/cluster.json");
  await site.start([id], `~/${id}.json`);
}

async function statusOf(site: Site, id: string): Promise<NodeStatus> {
  const response = await fetch(`${urlOf(site, id)}/v1/status`);
  return (await response.json()) as NodeStatus;
}

/** Makes a node the leader, and waits until it has uploaded everything. */
function untilArchived(site: Site, id: string): Promise<void> {
  return untilLeader(
    site,
    id,
    ({ archive, commitIndex }) => archive?.archivedIndex === commitIndex,
  );
}

/** Waits until a leader has had time for ten uploads. */
function untilUploadsAreOverdue(site: Site, id: string): Promise<void> {
  return untilLeader(site, id, ({ archive }) => (archive?.lagMs ?? 0) > 1000);
}

/** Transfers leadership to the node whenever necessary, because a busy host can cause elections. */
function untilLeader(site: Site, id: string, isDone: (status: NodeStatus) => boolean) {
  return soon(async () => {
    const status = await statusOf(site, id);
    if (status.role !== "leader") await site.quorate(`leader transfer ${id}`);
    expect(status).toSatisfy(() => status.role === "leader" && isDone(status));
  });
}

/** Returns the nodes that `doctor` lists as not having the archive's key. */
async function deniedNodes(site: Site): Promise<readonly string[]> {
  const output = await site.quorate("doctor", /./);
  return output.match(/(?<=^ {2})n\d(?= {2}archive .* is encrypted with key ID)/gm) ?? [];
}

/** Returns everything that an operator might paste into a bug report. */
async function diagnosticsOf(site: Site): Promise<readonly string[]> {
  const outputs = [
    await site.quorate("status -o json", /./),
    await site.quorate("doctor --bundle ~/report.json", /wrote/),
    site.read("~/report.json"),
  ];
  for (const id of ["n1", "n2", "n3"]) {
    for (const path of ["/v1/status", "/metrics"]) {
      const response = await fetch(urlOf(site, id) + path);
      expect(response.status).toBe(200);
      outputs.push(await response.text());
    }
  }
  return outputs;
}

/** Restores the archive, and reads the counter from a node that runs on the result. */
async function restoredCount(site: Site, flags: string): Promise<number> {
  const node = `--config ~/restored.json --data ~/restored-${site.commands.length} --id n1`;
  await site.quorate(`restore ${node}${flags}`);
  await site.quorate(`start ${node}`);
  const count = await site.quorate(`counter get ${SECRET}`);
  await site.stop(["n1"]);
  return Number(count);
}
