// The names that docs/library/adapters.md leaves to its reader.
import type { LogStorage, Transport } from "@quorate/contracts";

export declare const file: string;
export declare function myEmptyDirectory(): string;
export declare function myLogStorage(directory: string): LogStorage;
export declare function socketTransport(options: object): Transport;
