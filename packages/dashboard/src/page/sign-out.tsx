// Lets an operator remove the stored token, either to leave or to enter another one.

import type { JSX } from "preact";
import { translated } from "../language.ts";
import { token } from "./requests.ts";

const label = translated<string>("Sign out", "退出登录");

/** A button that's only shown if a token is stored. */
export function SignOut(): JSX.Element | null {
  if (token.get() === null) return null;
  return <button onClick={signOut}>{label()}</button>;
}

function signOut(): void {
  token.remove();
  // Reload so that the next user can't see this one's data or SQL statement.
  location.reload();
}
