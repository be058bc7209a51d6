//! Black-box tests of a whole cluster. Three real `fdnode` processes are killed, wiped and isolated
//! while customers place orders. Checks compare the acknowledged requests with the final state.
//!
//! Structure: [`cluster`] runs the processes, [`shop`] creates restaurants and accounts, and
//! [`workload`] sends requests and records them in [`history`]. [`final_state`] reads the final
//! state of every node, and [`check`] compares it with the history without any input or output.
//!
//! [`run`] combines a workload with a nemesis: a calm phase, faults, recovery and evidence.
//! [`report`] creates the HTML report, and [`cli`] contains the commands of `fdchaos`. Tests that
//! control each step use [`drill`].
//!
//! A [`nemesis`] follows a script of faults. It applies them to the processes of the cluster, to
//! the [`transport`] between them and to their [`disk`]s.
//!
//! [`buyers`] pay by card through a real [`gateway`], which injects errors and is also killed. At
//! the end both journals are compared to the cent. [`messages`] tests that each notification is
//! sent once.
//!
//! [`cities`] adds a second city and a directory. `regions` measures a city with distant nodes.
//!
//! [`process`] and [`programs`] also run the cities of `benches`.
//!
//! The simulation starts no processes. It needs the feature `simulation`.

#[cfg(feature = "processes")]
pub mod books;
#[cfg(feature = "processes")]
pub mod buyers;
pub mod check;
#[cfg(feature = "processes")]
pub mod cities;
#[cfg(feature = "processes")]
pub mod cli;
#[cfg(feature = "processes")]
pub mod cluster;
#[cfg(feature = "processes")]
pub mod disk;
#[cfg(feature = "processes")]
pub mod drill;
#[cfg(feature = "processes")]
mod environment;
pub mod evidence;
pub mod export;
#[cfg(feature = "processes")]
pub mod final_state;
#[cfg(feature = "processes")]
pub mod gateway;
pub mod history;
#[cfg(feature = "processes")]
pub mod http;
#[cfg(feature = "processes")]
pub mod leftovers;
#[cfg(feature = "processes")]
pub mod messages;
#[cfg(feature = "processes")]
pub mod nemesis;
#[cfg(feature = "processes")]
mod ports;
#[cfg(feature = "processes")]
mod preload;
#[cfg(feature = "runner")]
pub mod process;
#[cfg(feature = "runner")]
pub mod programs;
pub mod random;
#[cfg(feature = "processes")]
mod regions;
#[cfg(feature = "processes")]
pub mod report;
#[cfg(feature = "processes")]
pub mod run;
#[cfg(feature = "processes")]
mod run_lock;
#[cfg(feature = "processes")]
pub mod shop;
#[cfg(feature = "simulation")]
pub mod simulation;
#[cfg(feature = "processes")]
mod tools;
#[cfg(feature = "processes")]
pub mod transport;
#[cfg(feature = "processes")]
pub mod workload;
