// A whole application from npm on three nodes, as in docs/use/sqlite-tools.md.

import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { findFreePorts } from "@quorate/testkit/ports";
import { afterAll, beforeAll, expect, test } from "vitest";
import { installTools } from "../../src/sqlite-tools/install.ts";
import { PATIENCE_MS, startServer, statusOf } from "../../src/sqlite-tools/tool-cluster.ts";
import { Editor, ShopAdmin } from "../../src/sqlite-tools/vendure.ts";

const project = temporaryFolder("application");
beforeAll(() => installTools(project.path));
afterAll(() => project[Symbol.dispose]());

const password = "a password for the test";

function startShop(position: number, variables: NodeJS.ProcessEnv, ...flags: string[]) {
  return startServer(project.path, [join(project.path, "vendure.mjs"), ...flags], {
    ...variables,
    QUORATE_DATA: join(project.path, `data-${position}`),
    ADMIN_PASSWORD: password,
    VENDURE_DISABLE_TELEMETRY: "true",
  });
}

/** Creates the schema on one node, and grows that node into a cluster of three voters. */
async function startShops() {
  const alone = await startShop(0, {}, "--create-schema");
  const token = await ShopAdmin.signIn(alone.url, password);
  await alone.process[Symbol.asyncDispose]();

  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const shops = [];
  for (const [position, port] of (await findFreePorts(3)).entries()) {
    const server = await startShop(position, {
      QUORATE_PEERS: peers.join(),
      QUORATE_LISTEN: peers[position],
      QUORATE_ADMIN: String(port),
    });
    const admin = new ShopAdmin(server.url, token);
    const editor = new Editor(admin, `editor-${position}`);
    shops.push({ server, admin, editor, status: () => statusOf(`http://127.0.0.1:${port}`) });
  }
  for (const { status } of shops) {
    await until({ what: "three voters", withinMs: PATIENCE_MS }, async () => {
      const { members } = await status();
      return members.filter(({ voter }) => voter).length === 3 || undefined;
    });
  }
  return shops;
}

test("Vendure keeps every acknowledged edit when its leader is killed", async () => {
  const shops = await startShops();
  const editors = shops.map(({ editor }) => editor);
  await Promise.all(editors.map((editor) => editor.edit(3)));
  const leader = await until({ what: "a leader", withinMs: PATIENCE_MS }, async () => {
    const statuses = await Promise.all(shops.map(({ status }) => status()));
    return shops[statuses.findIndex(({ role }) => role === "leader")];
  });
  const survivors = shops.filter((shop) => shop !== leader);

  // The survivors are in the middle of their edits when the leader dies.
  const killing = leader.editor.edit(2).then(() => leader.server.process[Symbol.asyncDispose]());
  await Promise.all([
    killing,
    ...survivors.map(({ editor }) => editor.editUntil(killing).then(() => editor.edit(5))),
  ]);

  const acknowledged = editors.flatMap((editor) => editor.acknowledged);
  for (const { admin } of survivors) {
    const products = await admin.list();
    for (const edit of acknowledged) expect(products).toContainEqual(expect.objectContaining(edit));
  }
});
