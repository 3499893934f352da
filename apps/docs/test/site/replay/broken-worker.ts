// A worker with a defect: its registers ignore a snapshot instead of restoring it.
import { Registers, registers } from "@quorate/simulator";
import { serveRuns } from "../../../src/replay/run/serve-runs.ts";

class Shallow extends Registers {
  override async restore(): Promise<void> {
    // This is the mistake.
  }
}

serveRuns({ ...registers(), stateMachine: () => new Shallow() });
