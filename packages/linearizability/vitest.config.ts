// Uses the shared settings for tests that compute: some check tens of thousands of histories, which
// takes a while on a busy machine.
import { computingTests } from "../../tooling/checks/src/vitest-config.ts";

export default computingTests();
