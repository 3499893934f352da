// Stands in for the "./open.js" module that code samples in docs/library/adapters.md import.
import type { LogStorage } from "@quorate/contracts";

export declare const module: string;
export declare function openLog(directory: string): LogStorage;
