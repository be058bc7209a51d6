import assert from "node:assert/strict";
import { test } from "node:test";
import { hasPasskeys, makePasskey, signWithPasskey } from "./passkeys.ts";

const illegal = () => {
  throw new TypeError("Illegal invocation");
};
const BYTES = Uint8Array.of(251, 255);

test("passkeys work in a browser without JSON forms, and with a password manager", async () => {
  const asked: unknown[] = [];
  const answer = (response: object) => async (options: CredentialCreationOptions) => {
    asked.push(options.publicKey);
    const methods = { toJSON: illegal, getClientExtensionResults: illegal };
    return { id: "-_8", type: "public-key", response, ...methods };
  };
  const credentials = {
    create: answer({
      clientDataJSON: BYTES.buffer,
      attestationObject: BYTES,
      getTransports: illegal,
    }),
    get: answer({ signature: BYTES.buffer, userHandle: null }),
  };
  Object.defineProperty(globalThis, "navigator", { value: { credentials }, configurable: true });
  Object.assign(globalThis, { PublicKeyCredential: {}, location: { hostname: "food.example" } });
  assert.ok(hasPasskeys());

  const [text, bytes] = ["-_8", BYTES].map((id) => ({ id, type: "public-key" }));
  const made = await makePasskey({ challenge: "-_8", user: text, excludeCredentials: [text] });
  const allowCredentials = [{ id: "-_8", type: "public-key" }];
  const signed = await signWithPasskey({ challenge: "-_8", allowCredentials });
  assert.deepEqual(asked, [
    { challenge: BYTES, user: bytes, excludeCredentials: [bytes] },
    { challenge: BYTES, allowCredentials: [bytes] },
  ]);
  const whole = (response: object) => ({
    ...text,
    rawId: "-_8",
    response,
    clientExtensionResults: {},
  });
  assert.deepEqual(
    JSON.parse(made ?? ""),
    whole({ clientDataJSON: "-_8", attestationObject: "-_8" }),
  );
  assert.deepEqual(JSON.parse(signed ?? ""), whole({ signature: "-_8" }));
});
