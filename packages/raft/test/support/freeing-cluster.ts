// A test cluster whose adapters copy every command, as the real ones do, so that the nodes free
// their large entries.

import { crc32 } from "node:zlib";
import type { CommittedCommand, Entry, LogStorage, Transport } from "@quorate/contracts";
import { keepingNoBytes, offerBuffer } from "@quorate/contracts/adapter-kit";
import { faultyNetwork, memorySnapshotStore } from "@quorate/memory";
import { TestCluster, type TestOptions, word, WordList } from "./cluster.ts";

/** Only remembers each command's name, but first checks that the command is intact. */
export class NameList extends WordList {
  override apply(batch: readonly CommittedCommand[]): readonly number[] {
    return super.apply(batch.map((command) => ({ ...command, data: word(nameOf(command.data)) })));
  }
}

/** Builds a command from a name, some padding and a checksum. */
export function largeCommand(name: string, sizeBytes = 200_000): Uint8Array {
  const bytes = Buffer.alloc(sizeBytes, " ");
  bytes.write(name, 4);
  bytes.writeUInt32BE(crc32(bytes.subarray(4)));
  return bytes;
}

function nameOf(data: Uint8Array): string {
  const bytes = Buffer.from(data);
  if (bytes.readUInt32BE() !== crc32(bytes.subarray(4))) throw new Error("damaged command");
  return bytes.toString("latin1", 4, 40).trim();
}

export class FreeingCluster extends TestCluster {
  readonly faults;
  /** Every command that a node has passed to its storage. */
  readonly written: Uint8Array[] = [];

  constructor(size: number, random: () => number = () => 0.5) {
    super(size);
    this.faults = faultyNetwork({ clock: this.clock, random });
  }

  get freedCount(): number {
    return this.written.filter((data) => data.length === 0).length;
  }

  override start(id: string, options: TestOptions = {}) {
    return super.start(id, {
      storage: keepingNoBytes(this.storage(id)),
      transport: keepingNoBytes(this.transport(id)),
      stateMachine: new NameList(),
      snapshots: { store: memorySnapshotStore(this.disks.get(id)), retainEntries: 4 },
      ...options,
    });
  }

  override storage(id: string): LogStorage {
    const inner = super.storage(id);
    return Object.assign(Object.create(inner), {
      write: (write) => {
        const commands = write.entries.filter(({ kind }) => kind === "command");
        this.written.push(...commands.map(({ data }) => data));
        return inner.write({ ...write, entries: inOneBuffer(write.entries) });
      },
      read: async (range) => inOneBuffer(await inner.read(range)),
    } satisfies Partial<LogStorage>);
  }

  transport(id: string): Transport {
    const inner = this.faults.wrap(this.network.transport(id));
    return {
      name: inner.name,
      maxMessageBytes: inner.maxMessageBytes,
      setPeers: (peers) => inner.setPeers(peers),
      close: () => inner.close(),
      send: (message) => inner.send(structuredClone(message)),
      start: (receiver) =>
        inner.start({
          ...receiver,
          onMessage(message, incarnation) {
            if (message.type !== "appendRequest") return receiver.onMessage(message, incarnation);
            const entries = inOneBuffer(message.entries);
            for (const { data } of entries.slice(-1)) offerBuffer(data);
            receiver.onMessage({ ...message, entries }, incarnation);
          },
        }),
    };
  }
}

/** Copies the entries into a single new buffer, like a frame. */
function inOneBuffer(entries: readonly Entry[]): readonly Entry[] {
  const frame = new Uint8Array(entries.reduce((sum, { data }) => sum + data.length, 0));
  let offset = 0;
  return entries.map((entry) => {
    frame.set(entry.data, offset);
    offset += entry.data.length;
    return { ...entry, data: frame.subarray(offset - entry.data.length, offset) };
  });
}
