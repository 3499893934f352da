// The HTTP server. It does not ask the registry for newer versions.
module.exports = ({ env }) => ({
  host: env("HOST", "0.0.0.0"),
  port: env.int("PORT", 1337),
  app: { keys: env.array("APP_KEYS") },
  logger: { updates: { enabled: false } },
});
