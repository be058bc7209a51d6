//! Writes the page of the manual that lists the error codes.

use super::Code;

/// Markdown page that explains every code, for `docs/` and `/docs/errors/`.
pub fn documentation() -> String {
    let mut page = String::from(
        "# Error codes\n\nEvery refusal is a problem document (RFC 9457) with one of these codes. \
         Programs decide by `code`; a code never\nchanges its meaning. *Again* says whether \
         the same \
         request, with the same key, may succeed later. This page is\nwritten by a test from the \
         table in `api/src/codes.rs`.\n\n| code | status | again | what happened | what to do \
         |\n|---|---|---|---|---|\n",
    );
    for code in Code::ALL {
        let again = if code.retryable() { "yes" } else { "no" };
        page.push_str(&format!(
            "| `{code}` | {} | {again} | {} | {} |\n",
            code.status(),
            code.title(),
            code.next_step(),
        ));
    }
    page
}
