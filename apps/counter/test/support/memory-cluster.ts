// The cluster in memory of @quorate/server, with this service on its nodes.

import { MemoryCluster as General } from "@quorate/server/fixtures";
import { startService } from "../../src/service.ts";

export class MemoryCluster extends General {
  override readonly startService: General["startService"] = startService;
}
