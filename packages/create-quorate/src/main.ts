#!/usr/bin/env node
// Entry point for `npm create quorate`.

import { reportError, runCommand } from "./command.ts";
import { createPackage } from "./create-package.ts";

await runCommand(createPackage).catch(reportError);
