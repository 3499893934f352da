// The names that apps/playground/README.md leaves to its reader.
import { simulate } from "@quorate/simulator";

export { simulate };
export declare const stateMachine: Parameters<typeof simulate>[0]["stateMachine"];
export declare const workload: Parameters<typeof simulate>[0]["workload"];
