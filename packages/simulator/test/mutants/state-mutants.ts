// Mistakes about snapshots and corrupted disks. Thesis chapter 5.
import type { Mutant } from "./mutant.ts";

export const stateMutants: readonly Mutant[] = [
  {
    name: "leaves the present configuration out of its snapshots",
    isFast: true,
    edits: [
      {
        package: "raft",
        file: "snapshots/snapshots.ts",
        find: "const configuration = raft.configurationAt(index);",
        replace: "const { configuration } = raft.options;",
      },
    ],
  },
  {
    name: "serves reads in the middle of an asynchronous batch",
    faults: { slowApply: 0.5 },
    edits: [
      {
        package: "raft",
        file: "calls/reads.ts",
        find: " || this.#replica.isBusy) return;",
        replace: ") return;",
      },
    ],
  },
  {
    name: "applies entries while it installs a snapshot",
    faults: { slowInstall: 1, isolate: 30 },
    edits: [
      {
        package: "raft",
        file: "loop/replica.ts",
        find: "!this.isBusy && !this.#isFrozen && !this.#committed.isEmpty",
        replace: "!this.#isFrozen && !this.#committed.isEmpty",
      },
    ],
  },
  {
    name: "keeps the log behind a snapshot that contradicts it",
    edits: [
      {
        file: "rules/snapshot.ts",
        find: "const keepsTail = server.log.contains(position);",
        replace: "const keepsTail = position.index <= server.log.lastIndex;",
      },
      {
        file: "state/log.ts",
        find: "const hasBase = this.contains(base);",
        replace: "const hasBase = base.index <= this.#lastIndex;",
      },
    ],
  },
  {
    name: "installs a snapshot that is older than what it has committed",
    edits: [
      {
        file: "rules/snapshot.ts",
        find: "if (message.lastIncludedIndex <= server.commitIndex) {",
        replace: "if (message.lastIncludedIndex < 0) {",
      },
      {
        file: "rules/snapshot.ts",
        find: "if (position.index <= server.commitIndex) return false;",
        replace: "",
      },
    ],
  },
  {
    name: "forgets the log before the snapshot is durable",
    isFast: true,
    edits: [
      {
        package: "raft",
        file: "snapshots/snapshots.ts",
        find: "const stored = await taken;",
        replace:
          "const { raft, replica, scheduleTurn } = this.#parts;\n" +
          "      raft.compact(replica.last.index);\n      scheduleTurn();\n" +
          "      const stored = await taken;",
      },
    ],
  },
  {
    name: "continues after a batch in which its state machine has thrown",
    edits: [
      {
        package: "raft",
        file: "loop/replica.ts",
        find: "const results = commands.length === 0 ? [] : applyCommands(this.machine, commands);",
        replace:
          "let results = []; " +
          "try { if (commands.length > 0) results = applyCommands(this.machine, commands); " +
          "} catch {}",
      },
    ],
  },
  {
    name: "does not notice that the snapshot before its log is missing",
    faults: { lostSnapshot: 30 },
    edits: [
      {
        package: "raft",
        file: "start/recovery.ts",
        find: "checkNoGap(stored.log.base.index, snapshot?.index ?? 0);",
        replace: "if (snapshot !== undefined) checkNoGap(stored.log.base.index, snapshot.index);",
      },
      { file: "state/restored-state.ts", find: "checkApplied(restored, log);", replace: "" },
    ],
  },
  {
    name: "starts from an older copy of its store",
    isFast: true,
    faults: { oldCopy: 60, crash: 60, isolate: 40 },
    edits: [
      {
        package: "raft",
        file: "members/identity/store-history.ts",
        find: "  if (known.generation > history.generation) return false;\n",
        replace: "  if (known.generation > 0) return true;\n",
      },
    ],
  },
  {
    name: "cuts its log off where a bit has changed on the disk",
    edits: [
      {
        package: "simulator",
        file: "ports/storage.ts",
        find: "rejectCorrupted(disk.corruptedEntries[0]);",
        replace:
          "const [bad] = disk.corruptedEntries; " +
          "for (const image of bad === undefined ? [] : [disk.durable, disk.visible]) " +
          'image.apply({ kind: "write", write: { truncateFrom: bad, entries: [] } });',
      },
    ],
  },
];
