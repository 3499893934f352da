// Mistakes that authors of adapters make, as edits of the templates.

import type { Edit } from "./generated.ts";

export type Mistake = {
  readonly template: string;
  readonly mistake: string;
  readonly edits: readonly Edit[];
  /** A part of the title of the test that fails. */
  readonly law: string;
  /** A part of its message, which names the broken rule. */
  readonly rule: string;
};

const KILL = "a kill at any step";
const DISK = "a failure of the disk is reported";
const SYNC = "only after a successful sync";

const LOG = "src/log-storage.ts";
const APPEND = "await file.appendFile(lineOf(changes));";
const LOG_SYNC = "await sync(file.fd);";

const ofStorage: readonly Omit<Mistake, "template">[] = [
  {
    mistake: "writes behind",
    edits: [
      [LOG, "let lineCount = 1;", "let lineCount = 1; let waiting = '';"],
      [LOG, APPEND, "waiting += lineOf(changes);"],
      [LOG, "await file?.close();", "await file?.appendFile(waiting); await file?.close();"],
    ],
    law: KILL,
    rule: "a call resolves only when its data is durable",
  },
  {
    mistake: "stores a batch that is not atomic",
    edits: [
      [
        LOG,
        APPEND,
        `for (const change of changes) {
          if ("write" in change) {
            await file.appendFile(lineOf([{ write: { ...change.write, entries: [] } }]));
            await file.appendFile(lineOf([{ write: { entries: change.write.entries } }]));
          } else await file.appendFile(lineOf([change]));
        }`,
      ],
    ],
    law: KILL,
    rule: "an interrupted call is whole or absent",
  },
  {
    mistake: "swallows the error of a write",
    edits: [[LOG, APPEND, "await file.appendFile(lineOf(changes)).catch(() => {});"]],
    law: DISK,
    rule: "a failure of the disk is reported by the call that meets it",
  },
  {
    mistake: "takes an unreadable file for a missing one",
    edits: [["src/disk.ts", 'error.code === "ENOENT"', "error.code !== undefined"]],
    law: DISK,
    rule: "never taken for missing or corrupted data",
  },
  {
    mistake: "retries a failed sync",
    edits: [[LOG, LOG_SYNC, "const { fd } = file; await sync(fd).catch(() => sync(fd));"]],
    law: SYNC,
    rule: "resolved although its sync had failed",
  },
  {
    mistake: "appends behind an interrupted write",
    edits: [
      [LOG, "await rewrite(path, content);", ""],
      [LOG, "String(lineCount)", "String(0)"],
    ],
    law: KILL,
    rule: "the store keeps the calls that follow its recovery",
  },
  {
    mistake: "overwrites its snapshot in place",
    edits: [
      ["src/snapshot-store.ts", "{ mkdir, rm }", "{ mkdir, rm, writeFile }"],
      ["src/snapshot-store.ts", "await replaceFile(", "await writeFile("],
    ],
    law: "journalSnapshotStore .* a kill at any step",
    rule: "the store opens after a kill halfway through writeFile",
  },
  {
    mistake: "takes a lock that other processes do not see",
    edits: [["src/lock.ts", "new DatabaseSync(path)", "new DatabaseSync(path + process.pid)"]],
    law: "the lock excludes other processes",
    rule: "load beside another process rejects with QUORATE_DATA_LOCKED",
  },
];

const ofArchive: readonly Omit<Mistake, "template">[] = [
  {
    mistake: "never syncs an object",
    edits: [["src/index.ts", "await file.sync().catch(fail);", ""]],
    law: SYNC,
    rule: "wrote to a file, and resolved without a sync",
  },
  {
    mistake: "takes an unreadable directory for an empty one",
    edits: [
      ["src/index.ts", "readdir(directory).catch(fail)", "readdir(directory).catch(() => [])"],
    ],
    law: DISK,
    rule: "never taken for missing or corrupted data",
  },
];

const CREATE_CODEC = 'return createCodec({ name: "text", version, write, read }, options);';
const NO_STATE = "a codec keeps no state between messages";

/** Numbers the types of messages in a table, as some encoders number the shapes of objects. */
const withTable = (table: string) => `
  const types: string[] = ${table};
  const numbered = ({ message, ...rest }: Envelope) => {
    if (!types.includes(message.type)) types.push(message.type);
    return write({ ...rest, message: Object({ ...message, type: types.indexOf(message.type) }) });
  };
  const named = (bytes: Uint8Array) => {
    const { message, ...rest } = Object(read(bytes));
    return { ...rest, message: { ...message, type: types[message.type] } };
  };
  return createCodec({ name: "text", version, write: numbered, read: named }, options);`;

const ofCodec: readonly Omit<Mistake, "template">[] = [
  {
    mistake: "shares state between its encoder and its decoder",
    edits: [["src/index.ts", CREATE_CODEC, withTable("[]")]],
    law: "is read by another instance",
    rule: NO_STATE,
  },
  {
    mistake: "shares state between all instances in a process",
    edits: [["src/index.ts", CREATE_CODEC, withTable("(Object(textCodec).types ??= [])")]],
    law: "is read by another process",
    rule: NO_STATE,
  },
];

const ofTransport: readonly Omit<Mistake, "template">[] = [
  {
    mistake: "ignores addresses",
    edits: [["src/transport.ts", "this.#peers.get(peer) ?? this.#givenPeers", "this.#givenPeers"]],
    law: "delivers in both directions",
    rule: "at the address that setPeers gave",
  },
  {
    mistake: "never reconnects",
    edits: [["src/link.ts", "this.#redialTimer = setTimeout(() => this.dial(), REDIAL_MS);", ""]],
    law: "every new link",
    rule: "reconnects without traffic",
  },
  {
    mistake: "leaves an error of a socket unhandled",
    edits: [["src/listener.ts", 'socket.on("error", () => {});', ""]],
    law: "broken connections",
    rule: "handles every error of its sockets",
  },
  {
    mistake: "hides its codec from the node",
    edits: [
      ["src/index.ts", "new SocketTransport(options)", "withoutCodec(options)"],
      [
        "src/index.ts",
        "function invalid(",
        `function withoutCodec(options: SocketTransportOptions): Transport {
      const inner = new SocketTransport(options);
      return {
        maxMessageBytes: inner.maxMessageBytes,
        start: (receiver) => inner.start(receiver),
        setPeers: (peers) => inner.setPeers(peers),
        send: (message) => inner.send(message),
        close: () => inner.close(),
      };
    }
    function invalid(`,
      ],
    ],
    law: "exposes its codec",
    rule: "a node accepts only commands that fit",
  },
];

const byTemplate = {
  storage: ofStorage,
  archive: ofArchive,
  codec: ofCodec,
  transport: ofTransport,
};

export const mistakes: readonly Mistake[] = Object.entries(byTemplate).flatMap(([template, list]) =>
  list.map((mistake) => ({ template, ...mistake })),
);
