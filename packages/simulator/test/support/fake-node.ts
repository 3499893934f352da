// A node for the tests of checkers. The test writes its log, its disk and its status directly.
import type { Configuration, LogWrite } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { ObservedNode } from "../../src/checkers/checker.ts";
import { LogImage } from "../../src/ports/log-image.ts";

/** The initial configuration of the fake nodes. */
export const initialVoters: Configuration = { voters: ["n1", "n2", "n3"], learners: [] };

export class FakeNode implements ObservedNode {
  readonly hasDiskFailed = false;
  readonly id: string;
  clusterId = "none";
  incarnation = "first";
  readonly settings = undefined;
  readonly log: LogImage = new LogImage();
  readonly durable: LogImage = new LogImage();
  status: NodeStatus | undefined;

  get configuration(): Configuration {
    return this.log.configuration?.configuration ?? initialVoters;
  }

  get stores(): readonly LogImage[] {
    return [this.durable];
  }

  get configurationBefore(): Configuration {
    return this.configuration;
  }

  constructor(id: string) {
    this.id = id;
  }

  hasWon(): boolean {
    return false;
  }

  /** Writes and flushes. */
  store(write: LogWrite): void {
    this.log.apply({ kind: "write", write });
    this.durable.apply({ kind: "write", write });
  }
}

type StatusFields = {
  readonly role?: NodeStatus["role"];
  readonly term?: number;
  readonly commitIndex?: number;
  readonly leaderId?: string;
  readonly configuration?: Configuration;
  readonly lastIndex?: number;
  readonly lastTerm?: number;
  readonly matches?: Readonly<Record<string, number>>;
};

/** Returns a status with the given fields. The other fields follow from the node's log. */
export function statusOf(
  { id, log, configuration }: FakeNode,
  { matches = {}, ...fields }: StatusFields,
): NodeStatus {
  const peers = Object.entries(matches).map(([peer, matchIndex]) => ({ id: peer, matchIndex }));
  const { lastIndex, lastTerm, base } = log;
  const status = {
    id,
    role: "follower",
    term: 0,
    commitIndex: 0,
    lastApplied: 0,
    durableIndex: 0,
    state: "running",
    lastIndex,
    lastTerm,
    firstIndex: base.index + 1,
    configuration,
  };
  // Checkers read no other fields.
  return { ...status, ...fields, peers } as unknown as NodeStatus;
}
