// Declarations that the code samples in packages/memory/README.md assume exist.
import type { tcpTransport } from "@quorate/transport-tcp";

export declare const tcpOptions: Parameters<typeof tcpTransport>[0];
