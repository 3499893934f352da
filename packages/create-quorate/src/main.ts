#!/usr/bin/env node
// The program behind `npm create quorate`.

import { reportError, runCommand } from "./command.ts";
import { createPackage } from "./create-package.ts";

await runCommand(createPackage).catch(reportError);
