// Starts one of the members in members.json, with its data in files and an HTTP port: `npm start a`.

import { readFileSync } from "node:fs";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { startNode } from "@quorate/node";
import { serve } from "@quorate/server";
import { files } from "@quorate/storage-file";
import { tcp } from "@quorate/transport-tcp";
import { state } from "./index.ts";

const members: Record<string, { peer: string; http: string }> = JSON.parse(
  readFileSync("members.json", "utf8"),
);
const id = process.argv[2] ?? "";
const member = members[id];
if (member === undefined) {
  console.error(`Usage: npm start ${Object.keys(members).join("|")}`);
  process.exit(2);
}

const transport = tcp({ codec: msgpackCodec() });
const node = await startNode({
  cluster: "seats",
  id,
  members,
  state,
  transport,
  ...files(`data/${id}`),
});
const service = await serve(node, { http: Number(new URL(member.http).port) });
console.log(`${id} listens at ${service.url} and waits for a leader`);
await node.ready();
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void service.close());
console.log(`${id} is ready`);
