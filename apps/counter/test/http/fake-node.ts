// The fake node of @quorate/cli, with the state and the routes of this service.

import { type FakeOptions, FakeService as General } from "@quorate/cli/test/support/fake-node.ts";
import { definition } from "../../src/definition.ts";

export {
  fakeClusterId,
  type Reply,
  replyOf,
  type RequestOptions,
} from "@quorate/cli/test/support/fake-node.ts";

export class FakeService extends General {
  constructor(options: FakeOptions = {}) {
    super(options, definition);
  }
}
