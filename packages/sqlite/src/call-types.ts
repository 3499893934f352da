// The calls that the databases of a cluster send to each other.

/** The first byte of a call. The second engine of a node has the types from 0x40 to 0x7f. */
export const callTypes = {
  databaseOrigin: 0x40,
  databasePages: 0x41,
  databaseRunId: 0x42,
  databaseSpace: 0x43,
} as const;
