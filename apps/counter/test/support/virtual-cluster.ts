// The cluster in virtual time of @quorate/server, with this service on its nodes.

import { VirtualCluster as General } from "@quorate/server/fixtures";
import { startService } from "../../src/service.ts";

export class VirtualCluster extends General {
  override readonly startService: General["startService"] = startService;
}
