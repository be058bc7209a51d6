/** Makes and uses passkeys. Options and answers have the JSON forms of WebAuthn. */

/** False on pages without HTTPS or without a host name, and in older browsers. */
export const hasPasskeys = (): boolean =>
  typeof globalThis.PublicKeyCredential?.parseRequestOptionsFromJSON === "function" &&
  !/^[\d.]+$|:/.test(location.hostname);

const textOf = (asked: Promise<Credential | null>): Promise<string | undefined> =>
  asked.then(
    (made) => (made ? JSON.stringify(made) : undefined),
    () => undefined,
  );

/** Returns the device's answer. `undefined` if the user has cancelled, or the device has refused. */
export const makePasskey = (options: unknown) => {
  const json = options as PublicKeyCredentialCreationOptionsJSON;
  const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(json);
  return textOf(navigator.credentials.create({ publicKey }));
};

/** Returns the signed challenge, or `undefined` like {@link makePasskey}. */
export const signWithPasskey = (options: PublicKeyCredentialRequestOptionsJSON) =>
  textOf(
    navigator.credentials.get({
      publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(options),
    }),
  );
