// Declarations that the code samples in docs/library/adapters.md assume exist.
import type { LogStorage, Transport } from "@quorate/contracts";

export declare const file: string;
export declare function myEmptyDirectory(): string;
export declare function myLogStorage(directory: string): LogStorage;
export declare function socketTransport(options: object): Transport;
