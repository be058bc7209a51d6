/** Serves the built apps like a node, with the same paths, headers and version. */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { APPS } from "../../tools/build/apps.ts";
import type { Files } from "./server.ts";

const DIST = fileURLToPath(new URL("../../dist/", import.meta.url));
const TYPES: Record<string, string> = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".webmanifest": "application/manifest+json",
};
const STRIPE = "https://js.stripe.com https://*.js.stripe.com";
/** Content security policy of a page. If the city uses Stripe, it allows Stripe's card form. */
const policyOf = (isPaidByStripe: boolean): string =>
  [
    "default-src 'none'",
    `script-src 'self'${isPaidByStripe ? ` ${STRIPE}` : ""}`,
    `frame-src ${isPaidByStripe ? STRIPE : "'none'"}`,
    "style-src 'self'",
    "img-src 'self' blob: data:",
    "connect-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    `trusted-types fd${isPaidByStripe ? " default" : ""}`,
  ].join("; ");

const files = () =>
  readdirSync(DIST, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .map((file) => join(file.parentPath, file.name))
    .sort((a, b) => a.localeCompare(b));

/** Returns the files of the apps. Another `salt` makes the same files a later version. */
export const distFiles = (salt = "", isPaidByStripe = false): Files => {
  const hash = createHash("sha256").update(salt);
  for (const file of files()) hash.update(readFileSync(file));
  const version = hash.digest("hex").slice(0, 16);
  const policy = policyOf(isPaidByStripe);
  const policyHash = createHash("sha256").update(policy).digest("hex").slice(0, 8);
  const read = (name: string, cache: string) => {
    const file = join(DIST, name);
    if (!existsSync(file)) return undefined;
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    const bytes = readFileSync(file);
    const body = type.startsWith("image/png")
      ? bytes
      : bytes
          .toString()
          .replaceAll("/assets/HASH/", `/assets/${version}/`)
          .replaceAll("POLICY_HASH", policyHash);
    const headers = {
      "Content-Type": type,
      "Cache-Control": cache,
      "X-Content-Type-Options": "nosniff",
    };
    return { body, headers: { ...headers, "Content-Security-Policy": policy } };
  };
  return (path) => {
    const [, wanted, asset] = /^\/assets\/(\w+)\/([\w.-]+)$/.exec(path) ?? [];
    if (asset) {
      const isOurs = wanted === version;
      return read(`assets/${asset}`, isOurs ? "public, max-age=31536000, immutable" : "no-store");
    }
    const app = APPS.find((one) => path.startsWith(one.path));
    const [, own] = /\/(sw\.js|app\.webmanifest)$/.exec(path) ?? [];
    return app && read(`${app.name}/${own ?? "index.html"}`, "no-cache");
  };
};
