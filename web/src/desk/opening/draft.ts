/** Unsaved changes of the company. Fields are named by their JSON pointers in the request. */

import { type Signal, signal } from "@preact/signals";
import type { CompanyChange, CompanyWithTexts } from "../../core/schema.ts";

const savedText = ({ company, legal }: CompanyWithTexts, pointer: string): string => {
  const [, name, page, language = ""] = pointer.split("/");
  if (page) return legal[page]?.[language] ?? "";
  return name === "logo"
    ? (company.logo?.hash ?? "")
    : String(company[name as keyof typeof company]);
};

export class CompanyDraft {
  #saved: CompanyWithTexts;
  readonly #fields = new Map<string, Signal<string>>();
  /** Errors of the server, by field. */
  readonly problems = signal<Record<string, string>>({});

  constructor(saved: CompanyWithTexts) {
    this.#saved = saved;
  }

  get version(): number {
    return this.#saved.company.version;
  }

  field(pointer: string): Signal<string> {
    const field = this.#fields.get(pointer) ?? signal(savedText(this.#saved, pointer));
    this.#fields.set(pointer, field);
    return field;
  }

  /** Builds the request from the edited fields alone. */
  change(): CompanyChange {
    const details: Record<string, string> = {};
    const legal: Record<string, Record<string, string>> = {};
    for (const [pointer, { value }] of this.#fields) {
      if (value === savedText(this.#saved, pointer)) continue;
      const [, name = "", page, language = ""] = pointer.split("/");
      if (page) legal[page] = { ...legal[page], [language]: value };
      else details[name] = value;
    }
    return { ...details, legal };
  }

  /** Goes on from a newer version and keeps the edits. Returns its texts where both have edited. */
  rebase(newer: CompanyWithTexts): [pointer: string, theirs: string][] {
    const conflicts: [string, string][] = [];
    for (const [pointer, field] of this.#fields) {
      const [before, theirs] = [savedText(this.#saved, pointer), savedText(newer, pointer)];
      if (field.value === before) field.value = theirs;
      else if (theirs !== before) conflicts.push([pointer, theirs]);
    }
    this.#saved = newer;
    return conflicts;
  }
}
