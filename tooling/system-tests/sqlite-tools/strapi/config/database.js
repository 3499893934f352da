// The SQLite configuration that create-strapi-app generates.
const path = require("node:path");

module.exports = ({ env }) => ({
  connection: {
    client: "sqlite",
    connection: { filename: path.join(__dirname, "..", env("DATABASE_FILENAME", ".tmp/data.db")) },
    useNullAsDefault: true,
    acquireConnectionTimeout: env.int("DATABASE_CONNECTION_TIMEOUT", 60000),
  },
});
