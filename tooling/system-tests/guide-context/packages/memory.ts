// The names that packages/memory/README.md leaves to its reader.
import type { tcpTransport } from "@quorate/transport-tcp";

export declare const tcpOptions: Parameters<typeof tcpTransport>[0];
