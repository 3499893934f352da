// The names that packages/archive-directory/README.md leaves to its reader.
import type { RaftNode } from "@quorate/raft";

export declare const raftOptions: Parameters<typeof RaftNode.start>[0];
