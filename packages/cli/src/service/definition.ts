// The parts of a node that differ from service to service.

import type { ServeOptions } from "@quorate/server";
import type { State } from "@quorate/state";

/** The state of a service, and the HTTP routes that the service adds. */
export type ServiceDefinition<S extends State = State> = {
  readonly state: S;
  readonly version: string;
} & Pick<ServeOptions<S>, "routes" | "describeRefusal">;
