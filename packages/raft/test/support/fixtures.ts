// Test helpers that are shared with other packages. This entry point isn't published.

export { keyOf } from "../../src/archive/format/keys.ts";
export { putObject } from "../../src/archive/format/object.ts";
export { encodeSegment } from "../../src/archive/format/segment.ts";
export {
  addressOf,
  Fleet,
  idsOf,
  type Instance,
  type InstanceOptions,
  voterIdsOf,
} from "./fleet.ts";
export { ListedConditions } from "./listed-conditions.ts";
export type { Member, MemberOptions } from "./member.ts";
export { listOf, Site, votersOf } from "./site.ts";
