//! Tests of whole files. Those in `counterparts` need programs of other projects, and are slow.

#![allow(clippy::unwrap_used, reason = "a test that panics has done its job")]

mod counterparts;
mod invoices;
mod pdf;
mod samples;
mod sepa;
