#!/usr/bin/env node
// Entry point for `npm create quorate`.

import { exitIfRuntimeUnsupported } from "@quorate/contracts/internal";
import { reportError, runCommand } from "./command.ts";
import { createPackage } from "./create-package.ts";

exitIfRuntimeUnsupported(process);
await runCommand(createPackage).catch(reportError);
