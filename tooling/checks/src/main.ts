// The program behind `pnpm test`: checks every package. The last line has the total.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { finish } from "./report.ts";
import { runSteps } from "./steps.ts";
import { root, workspacePackages } from "./workspace.ts";

const total = await runSteps(workspacePackages().map(({ folder }) => ({ folder, tests: "all" })));

// The CI script adds these counts to its own.
mkdirSync(join(root, "reports"), { recursive: true });
writeFileSync(
  join(root, "reports/summary.json"),
  `${JSON.stringify(total, ["passed", "failed", "skips"])}\n`,
);
finish(total);
