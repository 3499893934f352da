// The names that the README of the template for a transport leaves to its reader.
import type { Codec } from "@quorate/contracts";

export declare const codec: Codec;
export declare const ports: Record<string, number>;
