// The names that packages/archive-s3/README.md leaves to its reader.
import type { RaftNode } from "@quorate/raft";

export declare const raftOptions: Parameters<typeof RaftNode.start>[0];
