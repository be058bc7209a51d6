//! Data that each node derives and keeps in memory: lists, the search index, arrival times, plans
//! and the map. Begin with `follower.rs`, which reads the events.
//!
//! # Lists and search results
//!
//! `indexing.rs` updates the search index from the events, and the crate `search` answers queries.
//! `lists/door.rs` says what each restaurant offers at the customer's address. It uses arrays of
//! all restaurants (`lists/table.rs`), opening times that are computed days ahead
//! (`lists/opening.rs`), and the delivery fee of `domain/src/ordering/pricing/fees.rs`, as a quote
//! does. Pages are put together from prepared JSON (`lists/pieces.rs`, `lists/cards.rs`). `GET
//! /restaurants` reads the same arrays. A request that needs little work is answered on the thread
//! of its connection (`node/src/http/middleware/brief_reads.rs`).
//!
//! # Recommending dishes
//!
//! `recommendations/cache.rs` reads a restaurant's newest orders after the start; events then
//! mark those that changed. `recommendations/candidates.rs` selects dishes with the filters of the
//! search, and `recommendations/model.rs` ranks them.
//!
//! # Estimating arrival times
//!
//! `eta/learner.rs` learns from finished orders on every node. `supply/` lays the waiting
//! deliveries onto the couriers on shift, and tries a new one there. The node that receives an
//! order adds its forecast to the command, and `domain/src/ordering/order/sale.rs` makes it the
//! promised time.
//!
//! # Forecasting demand
//!
//! `outlook/` samples the stored orders of five weeks on every node, and compares the expected
//! orders with the couriers' shifts. The leader gives both to the planner. `replay/` plays past
//! days again with other shifts, through `dispatch/src/simulation`.

pub mod eta;
pub mod follower;
mod indexing;
pub mod lists;
pub mod maps;
pub mod menu_indexer;
pub mod names;
pub mod outlook;
mod place_tree;
pub mod plans;
pub mod recommendations;
pub mod replay;
pub mod supply;
