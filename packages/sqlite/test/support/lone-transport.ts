// A transport that opens no port, for the worker of a cluster whose only member is "a".

import { memoryNetwork } from "@quorate/memory";

export const loneTransport = () => memoryNetwork().transport("a");
