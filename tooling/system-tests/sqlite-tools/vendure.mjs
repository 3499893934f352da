// The shop Vendure. docs/use/sqlite-tools.md runs this program.
import { bootstrap } from "@vendure/core";

await bootstrap({
  apiOptions: { hostname: "127.0.0.1", port: Number(process.env.PORT) },
  authOptions: {
    tokenMethod: "bearer",
    superadminCredentials: { identifier: "admin", password: process.env.ADMIN_PASSWORD },
  },
  paymentOptions: { paymentMethodHandlers: [] },
  dbConnectionOptions: {
    type: "better-sqlite3",
    database: "shop.db",
    synchronize: process.argv.includes("--create-schema"),
  },
});
console.log("listening");
