// The list of all mutants that random runs must detect.
import { callMutants } from "./call-mutants.ts";
import { coreMutants } from "./core-mutants.ts";
import { deployMutants } from "./deploy-mutants.ts";
import { forwardingMutants } from "./forwarding-mutants.ts";
import { identityMutants } from "./identity-mutants.ts";
import { leaseMutants } from "./lease-mutants.ts";
import { membershipMutants } from "./membership-mutants.ts";
import type { Mutant } from "./mutant.ts";
import { restartMutants } from "./restart-mutants.ts";
import { stallMutants } from "./stall-mutants.ts";
import { stateMutants } from "./state-mutants.ts";
import { timingMutants } from "./timing-mutants.ts";
import { witnessMutants } from "./witness-mutants.ts";

export const mutants: readonly Mutant[] = [
  ...coreMutants,
  ...leaseMutants,
  ...timingMutants,
  ...stallMutants,
  ...identityMutants,
  ...deployMutants,
  ...membershipMutants,
  ...stateMutants,
  ...forwardingMutants,
  ...restartMutants,
  ...callMutants,
  ...witnessMutants,
];
