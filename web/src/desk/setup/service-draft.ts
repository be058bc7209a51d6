/** Typed settings of an outside service. They are only in memory, since they hold secrets. */

import { type Signal, signal } from "@preact/signals";
import type { ServicePlace, ServiceSettings } from "../../core/schema.ts";

export const SECRETS = [
  "secret_key",
  "webhook_secret",
  "password",
  "token",
  "secret_access_key",
  "ping_url",
];
export const NUMBERS = ["port", "daily_limit"];
export const BUCKET_FIELDS = ["endpoint", "region", "access_key_id", "secret_access_key"] as const;
const PLACES = ["place", "vault", "copy"] as const;
const S3 = /^s3:\/\//;

export type PlaceName = (typeof PLACES)[number];

export class ServiceDraft {
  /** The server's objections, by JSON pointer. */
  readonly problems = signal<Record<string, string>>({});
  private readonly fields = new Map<string, Signal<string>>();

  constructor(saved: ServiceSettings) {
    const { place, vault, copy, ...plain } = saved;
    for (const [name, value] of Object.entries(plain)) this.field(name, String(value || ""));
    for (const [at, it] of Object.entries({ place, vault, copy })) {
      if (!it) continue;
      this.field(`${at}/kind`, S3.test(it.to ?? "") ? "bucket" : "folder");
      this.field(`${at}/to`, it.to?.replace(S3, ""));
      for (const name of BUCKET_FIELDS) this.field(`${at}/${name}`, it[name] ?? "");
    }
  }

  /** Text of a field such as `host` or `place/to`. A place without a `kind` is not sent. */
  field(path: string, first = ""): Signal<string> {
    const field = this.fields.get(path) ?? signal(first);
    this.fields.set(path, field);
    return field;
  }

  hasTestKeys(): boolean {
    return this.text("public_key").startsWith("pk_test_");
  }

  forgetSecrets() {
    for (const [path, field] of this.fields) {
      if (SECRETS.some((name) => path.endsWith(name))) field.value = "";
    }
  }

  settings(): ServiceSettings {
    const names = [...this.fields.keys()].filter((name) => !name.includes("/") && this.text(name));
    const places = PLACES.filter((at) => this.text(`${at}/kind`));
    return Object.fromEntries([
      ...names.map((name) => [name, this.parsed(name)]),
      ...places.map((at) => [at, this.place(at)]),
    ]);
  }

  private text(path: string): string {
    return this.field(path).value.trim();
  }

  private parsed(name: string): unknown {
    const text = this.text(name);
    if (name === "allow_test_cards") return this.hasTestKeys();
    if (name === "old_versions_expire") return true;
    if (name === "countries") return text.toUpperCase().match(/[^\s,;]+/g);
    // Twilio's console shows numbers with blanks and brackets.
    if (name.endsWith("from") && /^\+[\d ()-]+$/.test(text)) return text.replace(/[ ()-]/g, "");
    return NUMBERS.includes(name) ? Number(text) : text;
  }

  private place(at: PlaceName): ServicePlace {
    const to = this.text(`${at}/to`);
    // An empty request would stand for the stored settings.
    if (this.text(`${at}/kind`) === "folder") return { to: to || "." };
    const place: ServicePlace = { to: `s3://${to.replace(S3, "")}` };
    for (const name of BUCKET_FIELDS) place[name] = this.text(`${at}/${name}`);
    // Many providers show their endpoint without a scheme.
    if (place.endpoint && !place.endpoint.includes("://"))
      place.endpoint = `https://${place.endpoint}`;
    return place;
  }
}
