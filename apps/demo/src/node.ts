// The program of a node in the demo. It runs `quorate-counter start`, but over a network into which
// the parent process can inject faults.

import { runCli } from "@quorate/cli";
import { systemClock } from "@quorate/contracts";
import { program } from "@quorate/counter/main";
import { faultyNetwork } from "@quorate/memory";
import { applyOrder } from "./network.ts";

const network = faultyNetwork({ clock: systemClock });
process.on("message", (message: unknown) => process.send?.(applyOrder(network, message)));

await runCli({ ...program, wrapTransport: (transport) => network.wrap(transport) });
