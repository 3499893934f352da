// A node of the demo: the same as `quorate start`, over a network with injected faults.

import { runCli } from "@quorate/cli";
import { systemClock } from "@quorate/contracts";
import { program } from "@quorate/counter/main";
import { faultyNetwork } from "@quorate/memory";
import { obey } from "./network.ts";

const network = faultyNetwork({ clock: systemClock });
process.on("message", (message: unknown) => process.send?.(obey(network, message)));

await runCli({ ...program, wrapTransport: (transport) => network.wrap(transport) });
