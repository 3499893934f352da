// Runs the fixtures in this directory in parallel, with the search tier's settings.
import { packageTests } from "../../../src/vitest-config.ts";

export default packageTests({ include: ["*.fixture.ts"], maxWorkers: 4 });
