// The entry point for a demo node. It runs `quorate-counter start` with a wrapped transport, so
// that the parent process can inject network faults.

import { runCli } from "@quorate/cli";
import { systemClock } from "@quorate/contracts";
import { program } from "@quorate/counter/main";
import { faultyNetwork } from "@quorate/memory";
import { applyOrder } from "./network.ts";

const network = faultyNetwork({ clock: systemClock });
process.on("message", (message: unknown) => process.send?.(applyOrder(network, message)));

await runCli({ ...program, wrapTransport: (transport) => network.wrap(transport) });
