// The cluster in memory of @quorate/cli, with the state and the routes of this service.

import { MemoryCluster as General } from "@quorate/cli/test/support/memory-cluster.ts";
import { definition } from "../../src/definition.ts";

export class MemoryCluster extends General {
  override readonly definition: General["definition"] = definition;
}
