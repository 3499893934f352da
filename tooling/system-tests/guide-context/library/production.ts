// The names that docs/library/production.md leaves to its reader.
import type { StateMachine } from "@quorate/raft";

export declare const stateMachine: StateMachine<"sum", number, number>;
export declare function stopServing(): Promise<void>;
