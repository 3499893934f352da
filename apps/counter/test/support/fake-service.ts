// The fake node of @quorate/server, with the state and the routes of this service.

import { type FakeOptions, FakeService as General } from "@quorate/server/fixtures";
import { definition } from "../../src/definition.ts";
import { serviceRoutes } from "../../src/routes/service-routes.ts";

export class FakeService extends General {
  constructor(options: FakeOptions = {}) {
    super(options, { ...definition, routes: serviceRoutes });
  }
}
