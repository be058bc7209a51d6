//! Tests that hold for all routes: rights, bad input and repeated requests.

mod bad_input;
mod input_forms;
mod matrix;
mod repeats;
mod router_fuzz;
