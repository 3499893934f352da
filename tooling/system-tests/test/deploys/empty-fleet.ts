// Creates a fleet that lasts for one test, and prints its logs if the test fails.

import { onTestFailed, onTestFinished } from "vitest";
import { Fleet } from "../../src/deploys/fleet/fleet.ts";

export async function emptyFleet(): Promise<Fleet> {
  const fleet = await Fleet.create();
  onTestFinished(() => fleet[Symbol.asyncDispose]());
  onTestFailed(() => console.error(fleet.describe()));
  return fleet;
}
