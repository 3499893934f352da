// Runs this package's tests with the shared Vitest settings.
import { packageTests } from "@quorate/repo/vitest-config";
import { natsServerSetup } from "@quorate/testkit/setups";

export default packageTests({ globalSetup: [natsServerSetup] });
