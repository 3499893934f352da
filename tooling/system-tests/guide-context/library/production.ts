// Declarations that the code samples in docs/library/production.md assume exist.
import type { StateMachine } from "@quorate/raft";

export declare const stateMachine: StateMachine<"sum", number, number>;
export declare function stopServing(): Promise<void>;
