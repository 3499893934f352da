// An application built on a bare `RaftNode`, which keeps forwarded writes and linearizable reads in
// flight until it receives SIGTERM. It then closes the node without waiting for those calls, and
// exits as soon as `close` resolves.

import { msgpackCodec } from "@quorate/codec-msgpack";
import {
  type BridgeOptions,
  bridgeTransports,
  isQuorateError,
  RaftNode,
  type RaftStartOptions,
} from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { nats } from "@quorate/transport-nats";
import { tcp } from "@quorate/transport-tcp";
import type { MemberProcess } from "../members/member-process.ts";
import { reportEvent, serveParent } from "../members/parent.ts";
import { encodeCommand, Sequences } from "./sequences.ts";

type TransportName = "tcp" | "nats" | "tcpWithSecret";
/** A single transport, or the options for a bridge between two. */
export type Transports = TransportName | BridgeOptions<TransportName>;

export type Settings = {
  /** Identifies this process's commands, and so has to change on every restart. */
  readonly writer: string;
  readonly directory: string;
  /** The URL of a NATS broker, if the node needs one. */
  readonly broker: string | undefined;
  readonly transports: Transports;
  readonly options: Pick<
    RaftStartOptions<never, unknown, unknown>,
    "id" | "members" | "peers" | "listen" | "raft" | "bootstrapUntil"
  >;
};

/** What a process reports, as JSON in a `closed` event, just before it exits. */
export type Summary = {
  readonly acknowledgedWrites: number;
  readonly longestWriteMs: number;
  /** The number of calls in flight when `close` was called, and when it resolved. */
  readonly pendingCalls: { readonly before: number; readonly after: number };
  /** The number of timers that would have kept the process alive. */
  readonly timers: number;
};

export type LibraryProcess = MemberProcess<Settings, typeof methods>;

const CONCURRENT_WRITES = 8;
const CONCURRENT_READS = 2;
/** Long enough that a call only times out if it has been lost, however busy the host is. */
const timeoutMs = 60_000;

const {
  writer,
  directory,
  broker = "",
  transports,
  options,
}: Settings = JSON.parse(process.argv[2] ?? "");
const codec = msgpackCodec();
const transportOf = {
  tcp: () => tcp({ codec }),
  nats: () => nats({ servers: broker, codec }),
  tcpWithSecret: () => tcp({ codec, secret: Buffer.alloc(32, "a test's secret").toString("hex") }),
};
const transport =
  typeof transports === "string"
    ? transportOf[transports]()
    : bridgeTransports({
        ...transports,
        old: transportOf[transports.old](),
        new: transportOf[transports.new](),
      });
const node = await RaftNode.start({
  ...options,
  storage: files(directory),
  transport,
  stateMachine: new Sequences(),
  onEvent: (event) => {
    if (event.type === "failed") reportEvent("failed", JSON.stringify(event));
  },
});

const clients: Promise<void>[] = [];
const load = { isOn: false };
let pendingCalls = 0;
let proposedWrites = 0;
let acknowledgedWrites = 0;
let longestWriteMs = 0;

const methods = {
  /** Waits until the node is ready, and then starts the load. */
  async start(): Promise<void> {
    await node.ready();
    load.isOn = true;
    for (let count = 0; count < CONCURRENT_WRITES; count += 1) clients.push(repeat(write));
    for (let count = 0; count < CONCURRENT_READS; count += 1) clients.push(repeat(read));
  },
  /** Waits for the calls in flight, and returns the total number of acknowledged writes. */
  async stopLoad(): Promise<number> {
    load.isOn = false;
    await Promise.all(clients);
    return acknowledgedWrites;
  },
  acknowledgedWrites: () => acknowledgedWrites,
  isLeader: () => node.currentStatus().role === "leader",
  state: async () => (await node.query(undefined, { forward: true, timeoutMs })).result,
};

async function write(): Promise<void> {
  proposedWrites += 1;
  const number = proposedWrites;
  const startMs = performance.now();
  try {
    await node.propose(encodeCommand(writer, number), { forward: true, timeoutMs });
  } catch (error) {
    reportEvent("writeFailed", `${writer}: ${number}`);
    throw error;
  }
  longestWriteMs = Math.max(longestWriteMs, performance.now() - startMs);
  acknowledgedWrites += 1;
}

async function read(): Promise<void> {
  const expected = acknowledgedWrites;
  const { latest } = await methods.state();
  const seen = latest[writer] ?? 0;
  if (seen < expected) throw new Error(`saw write ${seen} after ${expected} were acknowledged`);
}

/** Makes one call after another, until the load is turned off or a call fails. */
async function repeat(call: () => Promise<void>): Promise<void> {
  pendingCalls += 1;
  try {
    while (load.isOn) await call();
  } catch (error) {
    const outcome = isQuorateError(error) ? error.outcome : "wrong";
    reportEvent("callFailed", `${writer}: ${call.name} (outcome: ${outcome}): ${String(error)}`);
  }
  pendingCalls -= 1;
}

async function shutDown(): Promise<void> {
  load.isOn = false;
  const before = pendingCalls;
  await node.close({ timeoutMs });
  const summary: Summary = {
    acknowledgedWrites,
    longestWriteMs,
    pendingCalls: { before, after: pendingCalls },
    timers: process.getActiveResourcesInfo().filter((type) => type === "Timeout").length,
  };
  reportEvent("closed", JSON.stringify(summary));
  process.exit(0);
}

process.once("SIGTERM", () => void shutDown());
serveParent(methods);
