// Declarations that the code samples in packages/archive-s3/README.md assume exist.
import type { RaftNode } from "@quorate/raft";

export declare const raftOptions: Parameters<typeof RaftNode.start>[0];
export declare const archiveKey: string;
