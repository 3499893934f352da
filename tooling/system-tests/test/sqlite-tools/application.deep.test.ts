// Strapi from npm on three nodes, as in docs/sqlite/better-sqlite3.md.

import { temporaryFolder } from "@quorate/testkit/clean-up";
import { afterAll, beforeAll, expect, test } from "vitest";
import { install } from "../../src/sqlite-tools/install.ts";
import { Editor, StrapiClient } from "../../src/sqlite-tools/strapi-client.ts";
import {
  createUser,
  startStrapiCluster,
  withoutQuorate,
} from "../../src/sqlite-tools/strapi-cluster.ts";
import { untilLeading } from "../../src/sqlite-tools/tool-cluster.ts";

const ada = { email: "ada@example.com", password: "Password 1" };
const bob = { email: "bob@example.com", password: "Password 2" };

const project = temporaryFolder("application");
beforeAll(async () => {
  await install("sqlite-tools/strapi", project.path);
  // Ada is in the plain file, so each of her sign-ins depends on the import.
  await createUser(withoutQuorate(project.path), ada);
});
afterAll(() => project[Symbol.dispose]());

const signIn = ({ url }: { url: string }) => StrapiClient.signIn(url, ada);

test("12 concurrent edits of one article succeed at three nodes", async () => {
  const [first, second, third] = await startStrapiCluster(project.path);
  const clients = await Promise.all([signIn(first), signIn(second), signIn(third)]);
  const { documentId } = await clients[0].create({ title: "Draft" });
  const edits = clients.flatMap((client, position) =>
    [1, 2, 3, 4].map((round) => ({ client, title: `Edit ${round} at node ${position}` })),
  );

  const results = await Promise.allSettled(
    edits.map(({ client, title }) => client.update(documentId, { title })),
  );

  expect(results.map(({ status }) => status)).toEqual(Array(12).fill("fulfilled"));
  const { title } = await clients[0].read(documentId);
  expect(edits.map((edit) => edit.title)).toContain(title);
  for (const client of clients) expect(await client.read(documentId)).toMatchObject({ title });
});

test("admin:create-user works beside a server, and the user can write at every node", async () => {
  const nodes = await startStrapiCluster(project.path);
  const [, follower] = nodes;
  await expect(StrapiClient.signIn(follower.url, bob)).rejects.toThrow("Invalid credentials");

  expect(await createUser(follower.place, bob)).toContain("Successfully created new admin");

  for (const { url } of nodes) {
    const client = await StrapiClient.signIn(url, bob);
    expect(await client.create({ title: url })).toMatchObject({ title: url });
  }
});

test("a restarted node votes without a request, and no edit is lost with the leader", async () => {
  const [leader, follower, idle] = await startStrapiCluster(project.path);
  const atLeader = new Editor(await signIn(leader));
  const atFollower = new Editor(await signIn(follower));
  await idle.kill();
  await Promise.all([atLeader.edit(3), atFollower.edit(3)]);
  await idle.start();
  await untilLeading(leader.admin);

  // The follower is in the middle of its edits when the leader dies.
  const killing = atLeader.edit(2).then(() => leader.kill());
  await Promise.all([killing, atFollower.editUntil(killing)]);
  // Each commit now needs the idle node.
  await atFollower.edit(5);

  const acknowledged = [...atLeader.acknowledged, ...atFollower.acknowledged];
  for (const survivor of [follower, idle]) {
    const client = await signIn(survivor);
    for (const edit of acknowledged) expect(await client.read(edit.documentId)).toMatchObject(edit);
  }
});
