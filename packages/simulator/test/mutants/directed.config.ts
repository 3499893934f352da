// The settings of vitest for a directed test. The usual settings would write the report into the
// folder of `@quorate/node`, where it would replace the report of that package's own tests.
import { packageTests } from "../../../../tooling/checks/src/vitest-config.ts";

export default packageTests({ reporters: ["json"] });
