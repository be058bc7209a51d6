//! Runs the product's planner on public instances of the Meal Delivery Routing Problem, and
//! compares the results with published ones. The planner learns of each order only when it is
//! placed. See docs/reference/dispatch-benchmark.md.
#![allow(clippy::disallowed_types, reason = "it measures how long the planner takes")]
#![allow(unreachable_pub, reason = "a program, not a library")]

mod check;
mod cold_start;
mod day;
mod files;
mod forecast;
mod instance;
mod published;
mod report;
mod rush;
mod settings;
mod solution;
mod stopwatch;

#[cfg(test)]
mod tests;

use clap::Parser;
use day::DayConditions;
use files::{FILES, InstanceFiles};
use instance::Instance;
use report::{Figures, InstanceResult};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

/// Plays benchmark days and prints how long customers waited.
#[derive(Clone, Debug, Parser)]
struct Arguments {
    /// A folder with one folder for each instance, or the folder of one instance.
    #[arg(long, required_unless_present_any = ["cold_start", "rush"])]
    instances: Option<PathBuf>,
    /// Folder for the solutions, with a folder for each instance.
    #[arg(long)]
    out: Option<PathBuf>,
    /// Only instances whose name begins with one of these.
    #[arg(long, value_delimiter = ',')]
    pick: Vec<String>,
    /// Play only every n-th of these instances.
    #[arg(long, default_value_t = 1)]
    every: usize,
    /// Conditions that make the day harder: uncertain (cooking times are not known), decline=0.2,
    /// half (of the couriers), city (with the rules, weights and knowledge of a city).
    #[arg(long, value_delimiter = ',')]
    world: Vec<String>,
    /// Instances played at the same time.
    #[arg(long, default_value_t = 1)]
    threads: usize,
    /// Settings to try, such as late=500. An unknown name prints all valid names.
    #[arg(long, value_delimiter = ',')]
    set: Vec<String>,
    /// Print the means only.
    #[arg(long)]
    quiet: bool,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
    /// Lay the instances over each other, and play them as one large city.
    #[arg(long)]
    merge: bool,
    /// Play nothing, but measure the first plan for this many deliveries and couriers: 2000x5000.
    #[arg(long, value_parser = cold_start::size, exclusive = true)]
    cold_start: Option<[usize; 2]>,
    /// Play a generated rush with so many orders a minute, as one city and as five: 240.
    #[arg(long, value_parser = rush::rate, conflicts_with_all = ["instances", "out", "json"])]
    rush: Option<u64>,
}

fn main() -> ExitCode {
    let printed = run(&Arguments::parse()).and_then(|text| {
        std::io::stdout().write_all(text.as_bytes()).map_err(|error| format!("output: {error}"))
    });
    match printed {
        Ok(()) => ExitCode::SUCCESS,
        Err(errors) => {
            errors.lines().for_each(|error| eprintln!("mdrp: {error}"));
            ExitCode::FAILURE
        }
    }
}

/// Returns the text to print, or one line for each error.
fn run(arguments: &Arguments) -> Result<String, String> {
    if let Some(size) = arguments.cold_start {
        return Ok(cold_start::measure(size));
    }
    if let Some(rate) = arguments.rush {
        let world = [&["city".to_owned()], &arguments.world[..]].concat();
        return rush::measure(rate, &settings::world(&world, &arguments.set)?);
    }
    let world = settings::world(&arguments.world, &arguments.set)?;
    let days = read(arguments)?;
    let began = Instant::now();
    let next = AtomicUsize::new(0);
    let work = || {
        let mut played = Vec::new();
        while let Some((name, files)) = days.get(next.fetch_add(1, Ordering::Relaxed)) {
            let result = play(name, files, &world, arguments.out.as_deref());
            played.push(result.map_err(|error| format!("{name}: {error}")));
        }
        played
    };
    let mut played = all(std::thread::scope(|scope| {
        let threads = arguments.threads.clamp(1, days.len());
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("no day panics")).collect()
    }))?;
    played.sort_by(|a, b| a.name.cmp(&b.name));
    let seconds = began.elapsed().as_secs_f64();
    Ok(match arguments.json {
        true => report::json(&played, seconds),
        false => report::table(&played, arguments.quiet, seconds),
    })
}

/// Returns all values, or all errors with a line for each.
fn all<T>(results: Vec<Result<T, String>>) -> Result<Vec<T>, String> {
    let errors: Vec<&str> =
        results.iter().filter_map(|it| it.as_ref().err()).map(String::as_str).collect();
    if !errors.is_empty() {
        return Err(errors.join("\n"));
    }
    results.into_iter().collect()
}

/// Reads the chosen instances with their names. Mistakes in any of them are reported before the
/// first is played.
fn read(arguments: &Arguments) -> Result<Vec<(String, InstanceFiles)>, String> {
    let root = arguments.instances.as_deref().ok_or("--instances is missing")?;
    let mut folders = folders(root).map_err(|error| format!("{}: {error}", root.display()))?;
    if folders.is_empty() {
        let files = FILES.join(", ");
        return Err(format!("neither {} nor a folder in it has {files}", root.display()));
    }
    let picks = &arguments.pick;
    folders.retain(|(name, _)| picks.is_empty() || picks.iter().any(|it| name.starts_with(it)));
    if folders.is_empty() {
        return Err(format!(
            "no instance in {} begins with {}",
            root.display(),
            picks.join(" or ")
        ));
    }
    let days = folders.into_iter().step_by(arguments.every.max(1)).map(|(name, folder)| {
        let files = InstanceFiles::read(&folder).and_then(|it| Instance::parse(&it).map(|_| it));
        files.map(|files| (name, files)).map_err(|error| format!("{}: {error}", folder.display()))
    });
    let days = all(days.collect())?;
    if !arguments.merge {
        return Ok(days);
    }
    let parts: Vec<InstanceFiles> = days.into_iter().map(|(_, files)| files).collect();
    let merged = InstanceFiles::merged(&parts)?;
    if let Some(out) = &arguments.out {
        merged.write(&out.join("merged")).map_err(|error| format!("{}: {error}", out.display()))?;
    }
    Ok(vec![("merged".to_owned(), merged)])
}

/// Names and paths of the folders with files of an instance, sorted by name.
fn folders(root: &Path) -> std::io::Result<Vec<(String, PathBuf)>> {
    let has_files = |folder: &Path| FILES.iter().any(|file| folder.join(file).exists());
    let mut folders = match has_files(root) {
        true => vec![root.canonicalize()?],
        false => {
            root.read_dir()?.map(|entry| entry.map(|it| it.path())).collect::<Result<_, _>>()?
        }
    };
    folders.retain(|folder| has_files(folder));
    folders.sort();
    let name =
        |folder: &Path| folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
    Ok(folders.into_iter().map(|folder| (name(&folder), folder)).collect())
}

fn play(
    name: &str,
    files: &InstanceFiles,
    world: &DayConditions,
    out: Option<&Path>,
) -> Result<InstanceResult, String> {
    let files = &if world.half { files.with_half_of_the_couriers()? } else { files.clone() };
    let instance = Instance::parse(files)?;
    let (diary, ticks) = day::play(&instance, world);
    let solution = solution::Solution::of(&instance, &diary);
    if let Some(folder) = out.map(|out| out.join(name)) {
        solution.write(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    }
    let texts = [&solution.assignments, &solution.orders, &solution.couriers];
    let checked = check::check(&files.texts, texts.map(String::as_str))
        .map_err(|error| format!("infeasible: {error}"))?;
    Ok(InstanceResult { name: name.to_owned(), figures: Figures::of(&checked), ticks })
}
