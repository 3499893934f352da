// The program of one member, with files and TCP. Its parent calls `methods` by messages.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { isQuorateError } from "@quorate/contracts";
import { startNode, type StateNode } from "@quorate/node";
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
   * The memory limit that a container would report. Nothing enforces it, so tests compare it with
   * `peakBytes`.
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
  command: (name: string, input?: Data, timeoutMs = 60_000) =>
    invoke(node.call.app, name)(input ?? null, { timeoutMs }),
  read: (name: string, input?: Data) =>
    invoke(node.read.app, name)(input ?? null, { timeoutMs: 60_000 }),
  migrate: (timeoutMs = 60_000) => node.migrate({ timeoutMs }),
  takeSnapshot: () => node.takeSnapshot(),
  transferTo: (target: string) => node.raft.transferLeadership(target),
  // The parent floods only the release `store`.
  flood: (plan: Flood) => flood(node as unknown as StateNode<{ app: typeof store }>, plan),
  status: () => ({
    role: node.raft.currentStatus().role,
    hash: node.machine.stateHash(),
    peakBytes: process.resourceUsage().maxRSS * 1024,
  }),
  close: () => node.close(),
};

/**
 * Looks up a command or query. Its name comes from the parent process, so it has no static type.
 */
function invoke(functions: object, name: string): Functions[string] {
  const found = (functions as Functions)[name];
  if (found === undefined) throw new Error(`the release ${release} has no function ${name}`);
  return found;
}

serveParent(methods);
