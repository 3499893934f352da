// Declares which clients may use a node.

/** Each role includes the ones before it: `read` queries and watches, `write` calls commands, `admin` changes the cluster. */
export type Role = "read" | "write" | "admin";
