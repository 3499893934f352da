// Describes a request to the `authorize` and `prefixRule` options.

/** An action that a user wants to perform. */
export type Action = {
  /**
   * The kind of action:
   *
   * - `call`: a command, either on its own or in a batch.
   * - `query`: a read or a watch.
   * - `changes`: following a change feed, or viewing a table's rows in the dashboard.
   * - `admin`: any other request that requires the `admin` role, such as a backup.
   */
  readonly type: "call" | "query" | "changes" | "admin";
  /**
   * The command, query or table, such as `shop.orders`. For `admin` actions, this is the HTTP
   * method and route.
   */
  readonly path: string;
  /** The raw input from the client, which hasn't been validated yet. */
  readonly input: unknown;
};

/** An action, along with the details that only a client's prefixes are checked against. */
export type ScopedAction = Action & {
  /** The key prefix that a `changes` action is confined to. By default, it covers every key. */
  readonly prefix?: string | undefined;
};
