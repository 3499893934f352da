// Knex configuration, shared by the Knex CLI and the server.
export const client = "better-sqlite3";
export const connection = { filename: "app.db" };
export const useNullAsDefault = true;
