// The counter service on three processes, with the storage, transport and codec of the templates.

import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { type Command, run, start, type Started } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

const ids = ["n1", "n2", "n3"];
const source = (path: string) => new URL(`../../../../${path}`, import.meta.url).href;
const template = (name: string) => source(`packages/create-quorate/templates/${name}/src/index.ts`);

const service = `
  import { runCli } from "${source("packages/cli/dist/index.js")}";
  import { program } from "${source("apps/counter/dist/main.js")}";
  import { textCodec } from "${template("codec")}";
  import { journal } from "${template("storage")}";
  import { socketTransport } from "${template("transport")}";

  const create = ({ options, codec, listen, peers }) =>
    socketTransport({ ...options, codec, listen, peers });
  await runCli({
    ...program,
    adapters: {
      storages: { journal: ({ directory, options }) => journal(directory, options) },
      transports: { sockets: { create } },
      codecs: { text: ({ options }) => textCodec(options) },
    },
  });`;

test("they lose no write when the leader is killed, and recover from one node", async () => {
  const { cwd, members, quorate, startNode } = await prepare();
  await using cleanUp = new AsyncDisposableStack();
  const nodes = new Map(ids.map((id) => [id, cleanUp.use(startNode(id))]));
  await quorate("members wait");
  expect(await quorate("counter add hits")).toBe("1\n");

  const status = await quorate("status");
  expect(status.match(/ sockets\b/g)).toHaveLength(3);
  const [, leader = ""] = /^(n\d) .*LEADER/m.exec(status) ?? [];
  await nodes.get(leader)?.[Symbol.asyncDispose]();
  expect(await quorate("counter add hits")).toBe("2\n");

  for (const node of nodes.values()) await node[Symbol.asyncDispose]();
  const survivor = ids.find((id) => id !== leader) ?? "";
  await quorate(`recover --config cluster.json --id ${survivor} --into recovered --yes`);
  rmSync(join(cwd, "data"), { recursive: true });
  renameSync(join(cwd, "recovered"), join(cwd, "data"));
  cleanUp.use(startNode(survivor, "--data data"));
  await quorate("members wait");
  cleanUp.use(startNode(leader, "--data empty"));
  const { peer, http } = members[leader] ?? {};
  await quorate(`members add ${leader} --peer ${peer} --http ${http} --wait`);
  expect(await quorate("counter add hits")).toBe("3\n");
});

async function prepare() {
  const cwd = temporaryDirectory();
  const addresses = (await findFreePorts(2 * ids.length)).map((port) => `127.0.0.1:${port}`);
  const members = Object.fromEntries(
    ids.map((id) => [id, { peer: addresses.pop(), http: addresses.pop() }]),
  );
  const rows = {
    storage: { type: "journal" },
    transport: { type: "sockets" },
    codec: { type: "text" },
  };
  writeFileSync(join(cwd, "cluster.json"), JSON.stringify({ data: "data/{id}", members, ...rows }));
  writeFileSync(join(cwd, "service.mjs"), service);

  const QUORATE_ENDPOINTS = ids.map((id) => `http://${members[id]?.http}`).join();
  const place = { cwd, env: { QUORATE_ENDPOINTS } };
  const commandOf = (line: string): Command => [
    process.execPath,
    "service.mjs",
    ...line.trim().split(" "),
  ];
  return {
    cwd,
    members,
    quorate: (line: string) => run(commandOf(`--timeout-ms 120000 ${line}`), place),
    startNode: (id: string, flags = ""): Started =>
      start(commandOf(`start --config cluster.json --id ${id} ${flags}`), place),
  };
}
