// HTTP server settings. Update checks are disabled so that Strapi doesn't contact the registry.
module.exports = ({ env }) => ({
  host: env("HOST", "0.0.0.0"),
  port: env.int("PORT", 1337),
  app: { keys: env.array("APP_KEYS") },
  logger: { updates: { enabled: false } },
});
