// The fake node of @quorate/cli, with the state and the routes of this service.

import { type FakeOptions, FakeService as General } from "@quorate/cli/test/support/fake-node.ts";
import { definition } from "../../src/definition.ts";
import { serviceRoutes } from "../../src/routes/service-routes.ts";

export { fakeClusterId, replyOf } from "@quorate/cli/test/support/fake-node.ts";

export class FakeService extends General {
  constructor(options: FakeOptions = {}) {
    super({ ...options, routes: serviceRoutes }, definition);
  }
}
