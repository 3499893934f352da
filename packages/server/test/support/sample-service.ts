// The application that the tests of the server and of the command line serve.

import { startNode, type StartNodeOptions, type StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { type RunningService, serve, type ServeOptions } from "../../src/index.ts";
import { sampleRoutes } from "./sample-routes.ts";
import { type SampleState, sampleState } from "./sample-state.ts";

export const sampleService = { state: sampleState, routes: sampleRoutes, version: "9.9.9" };

export type SampleOptions = Omit<StartNodeOptions<State>, "state"> &
  Pick<ServeOptions, "access" | "http" | "metrics" | "onDefect">;
export type RunningSample = RunningService & { readonly node: StateNode<SampleState> };

export type AnyService = RunningService & {
  readonly node: Pick<StateNode<State>, "raft" | "monitor" | "close">;
};
export type StartService = (options: SampleOptions) => Promise<AnyService>;

export async function startSample(options: SampleOptions): Promise<RunningSample> {
  const { access = "open", http, metrics, onDefect, ...ofNode } = options;
  const { state, routes } = sampleService;
  const { version = sampleService.version } = ofNode;
  const node = await startNode({ ...ofNode, version, state });
  const served = await serve(node, { access, http, metrics, onDefect, routes, version });
  return { ...served, node };
}
