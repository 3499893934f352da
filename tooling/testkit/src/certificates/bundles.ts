// Builds the kinds of certificate bundle that renewals tend to leave behind. Each has a valid chain
// mixed with expired, duplicate or not-yet-valid certificates, and the code under test should
// accept all of them.

import { Authority, type CertificateRequest } from "./authority.ts";

/** The PEM-encoded TLS credentials for one server or client. */
export type Bundle = { readonly ca: string; readonly cert: string; readonly key: string };

const expired = [-20, -5] as const;
const endingSoon = [-20, 1] as const;
const notYetValid = [5, 4000] as const;

/**
 * Returns a function that creates the bundles for a server or client, keyed by test case name.
 *
 * Every case also has a variant with the certificates in reverse order. Bundles for the same case
 * trust each other, and every chain stays valid for 364 days.
 */
export function renewedBundles(): (
  request: CertificateRequest,
) => Readonly<Record<string, Bundle>> {
  const root = new Authority("Root");
  const middle = new Authority("Department", root);
  const oldRoot = root.renewed(expired);
  const oldMiddle = middle.renewed(expired);
  const futureRoot = root.renewed(notYetValid);
  const shortRoot = root.renewed([-20, 10]);
  const endingRoot = root.renewed(endingSoon);
  const endingMiddle = middle.renewed(endingSoon);
  const futureMiddle = middle.renewed(notYetValid);
  const rootWithOtherKey = new Authority("Root", undefined, expired).pem;
  return (request) => {
    const { cert: own, key } = middle.issue(request);
    const oldOwn = middle.issue({ ...request, key, validDays: expired }).cert;
    const futureOwn = middle.issue({ ...request, key, validDays: [400, 800] }).cert;
    const chain = [own, middle.pem];
    const cases = {
      "an expired root": { ca: [oldRoot, root.pem], cert: chain },
      "a root that expires tomorrow": { ca: [endingRoot, root.pem], cert: chain },
      "a root that is not valid yet": { ca: [futureRoot, root.pem], cert: chain },
      "a root whose successor is not valid yet": { ca: [shortRoot, futureRoot], cert: chain },
      "an expired root with another key": { ca: [rootWithOtherKey, root.pem], cert: chain },
      duplicates: { ca: [root.pem, root.pem], cert: [...chain, ...chain] },
      "two intermediates in ca": { ca: [oldMiddle, middle.pem], cert: [own] },
      "an expired intermediate in ca": { ca: [oldMiddle, root.pem], cert: chain },
      "an expired root above an intermediate": { ca: [oldRoot, middle.pem], cert: [own] },
      "four intermediates in cert": {
        ca: [root.pem],
        cert: [own, oldMiddle, endingMiddle, futureMiddle, middle.pem],
      },
      "three own certificates": { ca: [root.pem], cert: [oldOwn, ...chain, futureOwn] },
    };
    const bundles: Record<string, Bundle> = {};
    for (const [name, { ca, cert }] of Object.entries(cases)) {
      bundles[name] = { ca: ca.join(""), cert: cert.join(""), key };
      const reversed = { ca: ca.toReversed().join(""), cert: cert.toReversed().join(""), key };
      bundles[`${name}, reversed`] = reversed;
    }
    return bundles;
  };
}
