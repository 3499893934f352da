// Defines the RPCs that the database on one node sends to the database on another.

/**
 * The first byte of a call identifies its type. Types 0x40 to 0x7f are reserved for the node's
 * second engine (the database).
 */
export const callTypes = {
  databaseOrigin: 0x40,
  databasePages: 0x41,
  databaseRunId: 0x42,
  databaseSpace: 0x43,
} as const;
