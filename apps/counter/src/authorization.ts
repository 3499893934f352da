// Stops a prefix deletion from bypassing an `authorize` callback that only checks individual keys.

import { check, schema } from "@quorate/contracts/adapter-kit";
import type { Authorization } from "@quorate/server";

/** The `authorize` option of `serve`, with one extra setting for the counter service. */
export type ServiceAuthorization = Authorization & {
  /**
   * Set this to true if `allow` only approves a `deletePrefix` call when the user may delete every
   * key that it could match. Otherwise, those calls fail with `QUORATE_FORBIDDEN`, because a rule
   * such as "anything except the `audit` key" would let them through. Defaults to false.
   */
  readonly checksPrefixes?: boolean | undefined;
};

const prefixDeletions = ["counters.deletePrefix", "registers.deletePrefix"];

const authorizationSchema = schema.exactObject<ServiceAuthorization>({
  identify: schema.optional(schema.callback),
  allow: schema.callback,
  checksPrefixes: schema.optional(schema.flag),
});

/** Returns the callbacks to pass to `serve`. Throws `QUORATE_OPTIONS_INVALID`. */
export function guardPrefixDeletion(authorize: ServiceAuthorization): Authorization {
  const hint = "pass an object with an `allow` callback";
  check(authorizationSchema, { name: "authorize", value: authorize, hint });
  const mayDeletePrefixes = authorize.checksPrefixes === true;
  return {
    ...(authorize.identify !== undefined && { identify: authorize.identify.bind(authorize) }),
    allow(action) {
      if (!mayDeletePrefixes && prefixDeletions.includes(action.path)) return false;
      return authorize.allow(action);
    },
  };
}
