// The node that the `archive-snapshot` benchmark runs. Its state machine generates snapshots on
// demand, so there's no large state to load first or to hide the archive's own memory usage.
//
// Usage: `member SETTINGS_AS_JSON`
import { directoryArchive } from "@quorate/archive-directory";
import { RaftNode } from "@quorate/raft";
import { serveActions } from "../control-port.ts";
import { loadStorage, loadTransport } from "../library/adapters.ts";
import { takePeakMiB } from "../peak-memory.ts";

export interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  /** The path of the archive's directory. */
  readonly archive: string;
  readonly archiveKey: string;
  readonly sizeMiB: number;
}

export type Actions = typeof actions;

const MiB = 2 ** 20;
/** The leader uploads a snapshot once it has archived this much of the log. */
const LOG_MIB = 64;

const settings: Settings = JSON.parse(process.argv[2] ?? "");
const chunk = new Uint8Array(MiB).fill(1);
/** The state starts out empty, and the first command grows it to its full size. */
let stateMiB = 0;
const node = await RaftNode.start({
  id: settings.id,
  members: settings.members,
  storage: await loadStorage({}, settings.id),
  transport: await loadTransport({}),
  archive: directoryArchive(settings.archive),
  archiveKey: settings.archiveKey,
  compareSnapshots: false,
  stateMachine: {
    zeroCopy: true,
    apply(commands) {
      stateMiB = settings.sizeMiB;
      return commands.map(() => undefined);
    },
    query: () => undefined,
    snapshot: () => Array.from({ length: stateMiB }, () => chunk),
    async restore(chunks) {
      let sizeBytes = 0;
      for await (const { length } of chunks) sizeBytes += length;
      stateMiB = sizeBytes / MiB;
    },
  },
});

const actions = {
  status() {
    const { role, term } = node.currentStatus();
    return { isLeader: role === "leader", term };
  },

  async writeUntilSnapshotIsDue() {
    for (let halves = 0; halves < 2 * LOG_MIB; halves += 1) {
      await node.propose(chunk.slice(0, MiB / 2));
    }
  },

  takePeakMiB,
};
serveActions(actions, settings.controlPort);
