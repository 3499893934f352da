// The program that each member runs, using file storage and TCP. The parent process calls the
// functions in `methods` over IPC.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { isQuorateError } from "@quorate/contracts";
import { startNode, type StateNode } from "@quorate/node";
import { serve } from "@quorate/server";
import type { Data } from "@quorate/state";
import { files } from "@quorate/storage-file";
import { tcp } from "@quorate/transport-tcp";
import type { MemberProcess } from "../members/member-process.ts";
import { serveParent } from "../members/parent.ts";
import { flood, type Flood } from "./floods.ts";
import { type Release, releases, type store } from "./releases.ts";

export type Settings = {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly directory: string;
  readonly release: Release;
  /**
   * A fake container memory limit to report to the node. It isn't enforced, so tests compare it
   * against `peakBytes` instead.
   */
  readonly processBytes?: number | undefined;
};
export type ReleaseProcess = MemberProcess<Settings, typeof methods>;

type Functions = Record<string, (input: Data, options: object) => Promise<unknown>>;

const { id, members, directory, release, processBytes }: Settings = JSON.parse(
  process.argv[2] ?? "",
);
if (processBytes !== undefined) process.constrainedMemory = () => processBytes;

const node = await startNode({
  cluster: "shop",
  id,
  members,
  state: { app: releases[release] },
  transport: tcp({ codec: msgpackCodec() }),
  ...files(directory),
});
node.signal.addEventListener("abort", () => {
  if (isQuorateError(node.signal.reason)) throw node.signal.reason;
});

const methods = {
  ready: () => node.ready(),
  serve: async (port: number) => void (await serve(node, { client: port })),
  command: (name: string, input?: Data, timeoutMs = 60_000) =>
    invoke(node.call.app, name)(input ?? null, { timeoutMs }),
  read: (name: string, input?: Data) =>
    invoke(node.read.app, name)(input ?? null, { timeoutMs: 60_000 }),
  migrate: (timeoutMs = 60_000) => node.migrate({ timeoutMs }),
  takeSnapshot: () => node.takeSnapshot(),
  transferTo: (target: string) => node.raft.transferLeadership(target, { forward: true }),
  // The cast is safe because the parent only runs floods against the `store` release.
  flood: (plan: Flood) => flood(node as unknown as StateNode<{ app: typeof store }>, plan),
  status: () => ({
    role: node.raft.currentStatus().role,
    hash: node.machine.stateHash(),
    peakBytes: process.resourceUsage().maxRSS * 1024,
  }),
  close: () => node.close(),
};

/** Looks up a command or query dynamically, since its name is supplied by the parent process. */
function invoke(functions: object, name: string): Functions[string] {
  const found = (functions as Functions)[name];
  if (found === undefined) {
    throw new Error(`release "${release}" doesn't define a command or query named "${name}"`);
  }
  return found;
}

serveParent(methods);
