//! Tests that hold for all routes: rights, bad input, headers, quotas and repeated requests.

mod bad_input;
mod headers;
mod input_forms;
mod matrix;
mod quotas;
mod repeats;
mod router_fuzz;
