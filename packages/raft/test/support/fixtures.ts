// The helpers that the tests of other packages use. This entry point is not published.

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
