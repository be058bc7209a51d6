/**
 * Makes and uses passkeys. Options and answers have the JSON forms of WebAuthn, which are converted
 * here: Safari cannot do that before 18.4, and `toJSON` throws with some password managers.
 */

import { base64urlOf, bytesOf } from "../base64url.ts";

/** False on pages without HTTPS or without a host name. */
export const hasPasskeys = (): boolean =>
  "PublicKeyCredential" in globalThis && !/^[\d.]+$|:/.test(location.hostname);

const BINARY = [
  "clientDataJSON",
  "attestationObject",
  "authenticatorData",
  "signature",
  "userHandle",
];

/** Calls a method that a password manager may have inherited from the browser, where it throws. */
const ifPossible = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

const textOf = async (asked: Promise<Credential | null>): Promise<string | undefined> => {
  const made = (await asked.catch(() => null)) as PublicKeyCredential | null;
  if (!made) return undefined;
  const given = made.response as AuthenticatorAttestationResponse & Record<string, ArrayBuffer>;
  const response: Record<string, unknown> = { transports: ifPossible(() => given.getTransports()) };
  for (const name of BINARY) {
    const bytes = ifPossible(() => given[name]);
    if (bytes) response[name] = base64urlOf(bytes);
  }
  const clientExtensionResults = ifPossible(() => made.getClientExtensionResults()) ?? {};
  const { id, type } = made;
  return JSON.stringify({ id, rawId: id, type, response, clientExtensionResults });
};

const withBytes = <T extends { id: string }>(one: T) => ({ ...one, id: bytesOf(one.id) });

/** Returns the device's answer. `undefined` if the user has cancelled, or the device has refused. */
export const makePasskey = (options: unknown) => {
  const json = options as PublicKeyCredentialCreationOptionsJSON;
  const publicKey = {
    ...json,
    challenge: bytesOf(json.challenge),
    user: withBytes(json.user),
    excludeCredentials: json.excludeCredentials?.map(withBytes),
  } as PublicKeyCredentialCreationOptions;
  return textOf(navigator.credentials.create({ publicKey }));
};

/** Returns the signed challenge, or `undefined` like {@link makePasskey}. */
export const signWithPasskey = (json: PublicKeyCredentialRequestOptionsJSON) => {
  const publicKey = {
    ...json,
    challenge: bytesOf(json.challenge),
    allowCredentials: json.allowCredentials?.map(withBytes),
  } as PublicKeyCredentialRequestOptions;
  return textOf(navigator.credentials.get({ publicKey }));
};
