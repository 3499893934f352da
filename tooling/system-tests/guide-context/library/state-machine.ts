// Declarations that the code samples in docs/library/state-machine.md assume exist.
import type { RaftNode } from "@quorate/raft";

export declare const node: RaftNode<"total", number, number>;
