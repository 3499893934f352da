// Declarations that the code samples in docs/library/production.md assume exist.
import type { DurableStateMachine, StateMachine } from "@quorate/raft";

export declare const stateMachine: StateMachine<"sum", number, number>;
export declare function stopServing(): Promise<void>;
export declare const OrdersMachine: new (
  directory: string,
) => DurableStateMachine<"sum", number, number>;
