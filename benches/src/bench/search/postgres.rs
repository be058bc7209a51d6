//! PostgreSQL with PostGIS and pg_trgm, set up as their manuals recommend: indexes for texts, a
//! table of all words that corrects typos, statements that are prepared once, and connections that
//! stay open. It listens only on a Unix socket, and its data is in a temporary folder.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use api::wire::Point;
use jepsen_style_tests::process::{Launch, Process};
use tempfile::TempDir;
use tokio_postgres::{Client, Config, NoTls, Statement};

use crate::bench::postgres::{command, hand_over, programs, run};
use crate::bench::search::Options;
use crate::bench::search::compare::compare;
use crate::bench::search::crowd::{Reply, Target};
use crate::bench::search::report::Row;
use crate::bench::search::task::Task;
use crate::bench::town::Search;
use crate::world::travel;

/// Path of the PostGIS library, relative to the folder of a PostgreSQL version.
const POSTGIS: &str = "lib/postgis-3.so";
/// Time limit until the server accepts connections.
const UP_WITHIN: Duration = Duration::from_secs(30);
/// Interval between attempts to connect.
const ASK_EVERY: Duration = Duration::from_millis(100);

/// Settings for short queries that read from memory.
const SETTINGS: [&str; 8] = [
    "listen_addresses=",
    "shared_buffers=1GB",
    "effective_cache_size=4GB",
    "work_mem=16MB",
    "random_page_cost=1.1",
    "jit=off",
    "max_parallel_workers_per_gather=0",
    "plan_cache_mode=force_generic_plan",
];

/// Connection with its prepared statement.
pub(super) struct Session {
    client: Client,
    find: Statement,
}

impl Session {
    /// Connects to the server whose socket is in this folder.
    pub(super) async fn open(folder: &Path) -> Result<Self> {
        let client = connect(folder).await?;
        let find = client.prepare(include_str!("find.sql")).await?;
        Ok(Self { client, find })
    }

    /// Runs a search. Returns the top results as indexes in the list of test restaurants, the best
    /// first.
    pub(super) async fn search(&self, search: &Search, centre: Point) -> Result<Vec<usize>> {
        let (east_m, north_m) = travel::offset_m(centre, search.home);
        let rows = self.client.query(&self.find, &[&search.typed, &east_m, &north_m]).await?;
        rows.iter().map(|row| Ok(usize::try_from(row.try_get::<_, i32>(0)?)?)).collect()
    }
}

/// Starts a server, measures it, and stops it. The folder is removed last.
///
/// # Errors
/// PostgreSQL or PostGIS is not installed, or a request fails.
pub(super) async fn measure(options: &Options, task: &Task) -> Result<Vec<Row>> {
    let (folder, mut server) = start(task).await?;
    let measured = measure_at(options, task, folder.path()).await;
    server.stop().await;
    measured
}

async fn measure_at(options: &Options, task: &Task, folder: &Path) -> Result<Vec<Row>> {
    let client = connect(folder).await?;
    let schema = include_str!("schema.sql").replace("FOLDER", &folder.display().to_string());
    client.batch_execute(&schema).await.context("cannot load the restaurants")?;
    // Must not be in the same transaction as the rest.
    client.batch_execute("VACUUM ANALYZE").await?;
    let version = client.query_one("SELECT current_setting('server_version')", &[]).await?;
    let version: String = version.try_get(0)?;
    let name = format!("PostgreSQL {}", version.split(' ').next().unwrap_or_default());
    let read = |_: usize, reply: &Reply| match reply {
        Reply::Numbers(numbers) => Ok(numbers.clone()),
        Reply::Http(_) => anyhow::bail!("PostgreSQL does not speak HTTP"),
    };
    let mut rows = Vec::new();
    let mixes = task.rare_mixes();
    let rare = mixes.iter().map(|(mix, task)| (task, format!("PostgreSQL, {mix}")));
    for (task, name) in std::iter::once((task, name)).chain(rare) {
        let (folder, searches) = (folder.to_owned(), Arc::clone(&task.searches));
        let target = Target::Postgres { folder, centre: task.centre, searches };
        rows.push(compare(options, task, name, &target, &read).await?);
    }
    Ok(rows)
}

async fn start(task: &Task) -> Result<(TempDir, Process)> {
    let programs = programs(POSTGIS, "postgresql and postgresql-postgis")?;
    let folder = tempfile::Builder::new().prefix("fd-postgres-").tempdir()?;
    write_rows(folder.path(), task)?;
    let path = folder.path().display().to_string();
    let data = folder.path().join("data").display().to_string();
    hand_over(folder.path()).await?;
    let own = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    let create = own(&["-D", &data, "-U", "fd", "-A", "trust", "-E", "UTF8", "--locale=C", "-N"]);
    run(&[command(&programs.join("initdb")), create].concat()).await?;

    let mut words = [command(&programs.join("postgres")), own(&["-D", &data])].concat();
    words.extend(own(&["-c", &format!("unix_socket_directories={path}")]));
    words.extend(SETTINGS.into_iter().flat_map(|setting| own(&["-c", setting])));
    let (program, log) = (PathBuf::from(words.remove(0)), folder.path().join("log"));
    let args = words.into_iter().map(Into::into).collect();
    let mut process = Process::new(program, args, log).launched(Launch::leashed());
    process.start()?;
    let give_up = Instant::now() + UP_WITHIN;
    while let Err(error) = connect(folder.path()).await {
        process.check_alive()?;
        ensure!(Instant::now() < give_up, "PostgreSQL does not answer: {error:#}");
        tokio::time::sleep(ASK_EVERY).await;
    }
    Ok((folder, process))
}

async fn connect(folder: &Path) -> Result<Client> {
    let mut config = Config::new();
    config.host_path(folder).user("fd").dbname("postgres");
    let (client, connection) = config.connect(NoTls).await?;
    // Transfers the data until the client is dropped. The client gets any error too.
    tokio::spawn(async move {
        let _ = connection.await;
    });
    Ok(client)
}

/// Writes the rows of both tables, with tabs between the columns.
fn write_rows(folder: &Path, task: &Task) -> Result<()> {
    let (mut restaurants, mut dishes) = (String::new(), String::new());
    for (number, house) in task.houses.iter().enumerate() {
        let (east_m, north_m) = travel::offset_m(task.centre, house.position);
        let (name, cuisine, street) = (&house.name, house.cuisine, &house.street);
        let radius_m = house.radius_m;
        writeln!(
            restaurants,
            "{number}\t{name}\t{cuisine}\t{street}\t{east_m:.2}\t{north_m:.2}\t{radius_m}"
        )?;
        for dish in &house.dishes {
            writeln!(dishes, "{number}\t{}\t{}", dish.title, dish.description)?;
        }
    }
    std::fs::write(folder.join("restaurants.tsv"), restaurants)?;
    Ok(std::fs::write(folder.join("dishes.tsv"), dishes)?)
}
