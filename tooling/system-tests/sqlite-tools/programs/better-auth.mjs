// Exercises better-auth and its migrator, which can add columns but never alters existing ones.
import { betterAuth } from "better-auth";
import { getMigrations } from "better-auth/db/migration";
import Database from "better-sqlite3";

const password = "a password for the test";
const first = {
  database: new Database("app.db"),
  baseURL: "http://localhost",
  secret: "7mQ2xVb9LkT4pZr8Hs1NcW6yJd3FgA5eUo0iXtBn",
  emailAndPassword: { enabled: true },
};
const second = {
  ...first,
  user: { additionalFields: { nickname: { type: "string", required: false } } },
};
let auth;

async function migrateTo(options) {
  const { runMigrations } = await getMigrations(options);
  await runMigrations();
  auth = betterAuth(options);
}

export const createSchema = () => migrateTo(first);
export const addColumn = () => migrateTo(second);

export async function signUp({ name }) {
  await auth.api.signUpEmail({ body: { name, email: `${name}@example.com`, password } });
}

export async function signIn({ name }) {
  const { user } = await auth.api.signInEmail({ body: { email: `${name}@example.com`, password } });
  return user.name;
}
