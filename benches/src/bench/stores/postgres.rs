//! Three PostgreSQL servers on this machine. A commit waits for the disk of the primary and of one
//! standby. An order is one call of a stored procedure, without HTTP, tokens or encryption.

use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use tokio_postgres::{Client, Config, NoTls};

use crate::bench::peer::{PeerProcesses, free_addresses};
use crate::bench::postgres::{command, hand_over, run};
use crate::bench::stores::Writes;
use crate::cluster::NODES;
use crate::random::Random;

const SETTINGS: [&str; 5] = [
    "listen_addresses=127.0.0.1",
    "unix_socket_directories=",
    "shared_buffers=512MB",
    "max_wal_size=4GB",
    "max_connections=1100",
];

/// A primary with two standbys.
#[derive(Debug)]
pub(super) struct Postgres {
    pub(super) processes: PeerProcesses,
    pub(super) version: String,
    primary: SocketAddr,
}

impl Postgres {
    /// Starts the servers with their data inside `data`, and waits until both standbys follow.
    pub(super) async fn start(programs: &Path, data: Option<&Path>) -> Result<Self> {
        let mut server = command(&programs.join("postgres"));
        let mut processes = PeerProcesses::new(server.remove(0).into(), data)?;
        hand_over(processes.folder()).await?;
        let addresses = free_addresses(NODES)?;
        let primary = addresses[0];
        for (number, address) in addresses.iter().enumerate() {
            let folder = format!("--pgdata={}/{number}", processes.folder().display());
            let source = format!("--dbname=postgres://fd@{primary}/postgres");
            let (program, args) = match number {
                0 => ("initdb", [&folder, "--username=fd", "--auth=trust", "--locale=C"]),
                _ => ("pg_basebackup", [&*folder, &source, "-R", "--checkpoint=fast"]),
            };
            run(&[command(&programs.join(program)), args.map(str::to_owned).into()].concat())
                .await?;
            let mut args = server.clone();
            args.extend([folder.replace("--pgdata=", "-D"), format!("--port={}", address.port())]);
            args.extend(SETTINGS.map(|setting| format!("--{setting}")));
            processes.start(args)?;
            processes.wait_for(async || connect(*address).await).await?;
        }
        let client = connect(primary).await?;
        client.batch_execute(include_str!("orders.sql")).await?;
        client.batch_execute("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'").await?;
        client.batch_execute("SELECT pg_reload_conf()").await?;
        let follow = async || {
            let standbys = "SELECT FROM pg_stat_replication WHERE sync_state = 'quorum'";
            ensure!(client.query(standbys, &[]).await?.len() == NODES - 1, "a standby is missing");
            Ok(())
        };
        processes.wait_for(follow).await?;
        let version: String = client.query_one("SHOW server_version", &[]).await?.try_get(0)?;
        let version = version.split(' ').next().context("no version")?.to_owned();
        Ok(Self { processes, version, primary })
    }

    /// Places orders. Each client has a connection, and sends its next order after the answer.
    pub(super) async fn place(&self, clients: usize, lasts: Duration) -> Result<Writes> {
        let open = try_join_all((0..clients).map(|_| connect(self.primary))).await?;
        let began = Instant::now();
        let placing = (0..).zip(&open).map(async |(number, client)| {
            let (mut writes, mut random) = (Writes::default(), Random::actor(4, number));
            let place = client.prepare("SELECT place($1, $2)").await?;
            while began.elapsed() < lasts {
                let [customer, dish] = [(); 2].map(|()| random.below(1 << 30) as i32);
                let sent = Instant::now();
                client.execute(&place, &[&customer, &dish]).await?;
                writes.latency.record(sent.elapsed());
            }
            anyhow::Ok(writes)
        });
        let mut all = Writes::default();
        try_join_all(placing).await?.iter().for_each(|part| all.latency.add(&part.latency));
        Ok(Writes { took: began.elapsed(), ..all })
    }
}

async fn connect(to: SocketAddr) -> Result<Client> {
    let mut config = Config::new();
    config.hostaddr(to.ip()).port(to.port()).user("fd").dbname("postgres");
    let (client, connection) = config.connect(NoTls).await?;
    // Transfers the data until the client is dropped. The client gets any error too.
    tokio::spawn(connection);
    Ok(client)
}
