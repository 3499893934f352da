// The cluster in virtual time, with a command line that reaches its nodes.

import { ids, VirtualCluster } from "@quorate/server/fixtures";
import { type Run, run } from "./run.ts";

export class OperatedCluster extends VirtualCluster {
  /** Runs the command line. Its requests take turns, because each one moves the clock. */
  cli(argv: readonly string[], beforeRequest: (url: string) => unknown = () => {}): Promise<Run> {
    let previous: Promise<unknown> = Promise.resolve();
    const fetch = (url: string): Promise<Response> => {
      const response = previous.then(() => beforeRequest(url)).then(() => this.fetch(url));
      previous = response.catch(() => {});
      return response;
    };
    return run(
      argv,
      {},
      { env: { QUORATE_ENDPOINTS: ids.map((id) => `${id}.test`).join(",") }, fetch },
    );
  }
}
