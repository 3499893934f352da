// The settings of Knex, for its command and for the server.
export const client = "better-sqlite3";
export const connection = { filename: "app.db" };
export const useNullAsDefault = true;
