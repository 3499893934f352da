// The module of docs/library/adapters.md that a later block imports.
import type { LogStorage } from "@quorate/contracts";

export declare const module: string;
export declare function openLog(directory: string): LogStorage;
