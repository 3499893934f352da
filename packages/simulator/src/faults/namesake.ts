// Creates a store from a *namesake*: a separate cluster with the same name and node IDs, such as a
// staging environment. Its log has matching indexes and terms, so Raft's own checks would accept
// it.

import type { Configuration, Entry } from "@quorate/contracts";
import { configurationOf } from "../checkers/configurations.ts";
import { LogImage } from "../ports/log-image.ts";

/**
 * Returns a store that resembles `own`, but belongs to cluster `clusterId` and contains different
 * commands.
 */
export function storeOfNamesake(own: LogImage, clusterId: string): LogImage {
  const { identity, snapshot, base, hardState } = own;
  const rename = (incarnation: string): string => `${incarnation.slice(0, 8)} of ${clusterId}`;
  const convert = ({ records = [], ...roles }: Configuration): Configuration => ({
    ...roles,
    records: records.map((record) =>
      record.incarnation === undefined
        ? record
        : { ...record, incarnation: rename(record.incarnation) },
    ),
  });
  // Reversing the commands produces a different log without requiring any knowledge of the state
  // machine.
  const commands = own.entries.filter(({ kind }) => kind === "command");
  const convertEntry = (entry: Entry): Entry => {
    if (entry.kind === "command") return { ...entry, data: (commands.pop() ?? entry).data };
    if (entry.kind !== "configuration") return entry;
    const text = JSON.stringify(convert(configurationOf(entry)));
    return { ...entry, data: new TextEncoder().encode(text) };
  };

  const store = new LogImage();
  store.identity = identity && { ...identity, incarnation: rename(identity.incarnation) };
  if (snapshot !== undefined) {
    const configuration = convert(snapshot.stored.configuration);
    const stored = { ...snapshot.stored, clusterId, configuration };
    store.snapshot = { stored, content: snapshot.content };
  }
  store.apply({ kind: "compact", base });
  store.apply({ kind: "write", write: { hardState, entries: own.entries.map(convertEntry) } });
  const history = { generation: 1, runs: [{ firstGeneration: 1, id: 1 }] };
  const metadata = { clusterId, incarnation: store.identity?.incarnation, history, peers: [] };
  store.apply({ kind: "metadata", metadata: JSON.stringify(metadata) });
  return store;
}
