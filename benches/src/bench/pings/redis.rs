//! Redis as a store of positions: one server without replicas that writes nothing to disk, and
//! clients that send prepared `GEOADD` commands.

use std::io::{ErrorKind, Read, Write};
use std::net::SocketAddr;
use std::ops::Range;
use std::path::Path;

use anyhow::{Context, Result, bail, ensure};
use domain::position::Position;
use futures_util::{StreamExt, TryStreamExt, stream};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use crate::bench::peer::{PeerProcesses, free_addresses};
use crate::bench::pings::phones::OPENING_AT_ONCE;
use crate::bench::pings::socket::connect;
use crate::bench::pings::traffic::{BATCHES_IN_FLIGHT, Routes, STEPS, paced, step_e7};
use crate::http::ANSWER_WITHIN;

/// Number of connections that Redis allows beside those of the couriers.
const OTHER_CLIENTS: usize = 256;

/// Running server.
#[derive(Debug)]
pub(super) struct Redis {
    pub(super) processes: PeerProcesses,
    pub(super) address: SocketAddr,
    /// Version that the server reports.
    pub(super) version: String,
}

/// Connections of single couriers. Each sends its next command only after the answer to the last.
#[derive(Debug)]
pub(super) struct RedisPhones {
    /// Each courier's connection, and whether the answer to its last command is still unread.
    connections: Vec<(std::net::TcpStream, bool)>,
    /// Commands of all couriers for the first step, then for the second, and so on.
    commands: Vec<Vec<u8>>,
    commands_per_s: f64,
}

/// Connection of a fleet, with its prepared batches.
#[derive(Debug)]
pub(super) struct RedisFleet {
    stream: TcpStream,
    batches: Vec<Vec<u8>>,
    commands_per_batch: usize,
}

impl Redis {
    /// Starts a server for this number of connections, and waits until it answers.
    pub(super) async fn start(program: &Path, connections: usize) -> Result<Self> {
        let mut processes = PeerProcesses::new(program.to_owned(), None)?;
        let address = free_addresses(1)?[0];
        let settings = [
            ("bind", address.ip().to_string()),
            ("port", address.port().to_string()),
            ("dir", processes.folder().display().to_string()),
            ("save", String::new()),
            ("appendonly", "no".to_owned()),
            ("maxclients", (connections + OTHER_CLIENTS).to_string()),
        ];
        let args = settings.into_iter().flat_map(|(name, value)| [format!("--{name}"), value]);
        processes.start(args.collect())?;
        let about = processes.wait_for(async || info(address, "server").await).await?;
        let version = about.lines().find_map(|line| line.strip_prefix("redis_version:"));
        let version = version.context("Redis names no version")?.to_owned();
        Ok(Self { processes, address, version })
    }

    /// Number of `GEOADD` commands that the server has carried out. Clients fail on any rejection.
    pub(super) async fn commands(&self) -> Result<u64> {
        geoadd_calls(&info(self.address, "commandstats").await?)
    }
}

/// Returns one section of the server's statistics.
async fn info(address: SocketAddr, section: &str) -> Result<String> {
    let exchange = async {
        let mut stream = BufReader::new(connect(address).await?);
        stream.write_all(format!("INFO {section}\r\n").as_bytes()).await?;
        let mut head = String::new();
        stream.read_line(&mut head).await?;
        let length = head.trim_end().strip_prefix('$').and_then(|it| it.parse::<usize>().ok());
        let mut text = vec![0; length.with_context(|| format!("Redis answers {head:?}"))?];
        stream.read_exact(&mut text).await?;
        anyhow::Ok(String::from_utf8(text)?)
    };
    tokio::time::timeout(ANSWER_WITHIN, exchange).await.context("Redis does not answer in time")?
}

fn geoadd_calls(statistics: &str) -> Result<u64> {
    // A command is not listed before its first call.
    let Some((_, rest)) = statistics.split_once("cmdstat_geoadd:calls=") else { return Ok(0) };
    Ok(rest.split(',').next().unwrap_or_default().parse()?)
}

/// Encodes one `GEOADD` command. A courier's name is their number, which is shorter than an id.
fn geoadd(positions: &[(usize, Position)]) -> Vec<u8> {
    let degrees = |e7: i32| format!("{:.7}", f64::from(e7) / 1e7);
    let mut words = vec!["GEOADD".to_owned(), "couriers".to_owned()];
    for (courier, position) in positions {
        words.extend([degrees(position.lng_e7), degrees(position.lat_e7), courier.to_string()]);
    }
    let mut command = format!("*{}\r\n", words.len());
    command.extend(words.iter().map(|word| format!("${}\r\n{word}\r\n", word.len())));
    command.into_bytes()
}

/// Counts the complete answers in received bytes. Each answer to `GEOADD` is one line with a
/// number, and only an error contains a minus sign.
fn count_answers(received: &[u8]) -> Result<usize> {
    ensure!(!received.is_empty(), "Redis closes a connection");
    ensure!(!received.contains(&b'-'), "Redis answers {}", String::from_utf8_lossy(received));
    Ok(received.iter().filter(|byte| **byte == b'\n').count())
}

impl RedisPhones {
    /// Connects `count` couriers, who will each send `commands_per_s` positions per second.
    pub(super) async fn connect(
        to: SocketAddr,
        routes: &Routes,
        count: usize,
        commands_per_s: f64,
    ) -> Result<Self> {
        let opening = stream::iter(0..count)
            .map(|_| async move { anyhow::Ok((connect(to).await?.into_std()?, false)) });
        let connections: Vec<_> = opening.buffered(OPENING_AT_ONCE).try_collect().await?;
        let step_e7 = step_e7(commands_per_s);
        let command = |courier, step| geoadd(&[(courier, routes.position(courier, step, step_e7))]);
        let steps = (0..STEPS).flat_map(|step| (0..count).map(move |courier| (courier, step)));
        let commands = steps.map(|(courier, step)| command(courier, step)).collect();
        Ok(Self { connections, commands, commands_per_s })
    }

    /// Sends commands without end. A courier without an answer to the last command misses a turn.
    pub(super) async fn send(&mut self) -> Result<()> {
        let count = self.connections.len();
        let mut received = [0; 128];
        paced(count, self.commands_per_s * count as f64, |courier, turn| {
            let (stream, is_waiting) = &mut self.connections[courier];
            if *is_waiting {
                match stream.read(&mut received) {
                    Ok(length) if count_answers(&received[..length])? == 0 => return Ok(()),
                    Ok(_) => {}
                    Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(()),
                    Err(error) => bail!("a connection to Redis broke: {error}"),
                }
            }
            *is_waiting = true;
            Ok(stream.write_all(&self.commands[(turn % STEPS) as usize * count + courier])?)
        })
        .await
    }
}

impl RedisFleet {
    /// Connects a fleet whose batches consist of commands with `per_command` positions each.
    pub(super) async fn connect(
        to: SocketAddr,
        routes: &Routes,
        couriers: Range<usize>,
        per_command: usize,
    ) -> Result<Self> {
        let batches = routes.batches(couriers);
        let commands_per_batch = batches[0].len() / per_command;
        let batches = batches.iter().map(|it| it.chunks(per_command).flat_map(geoadd).collect());
        let batches = batches.collect();
        Ok(Self { stream: connect(to).await?, batches, commands_per_batch })
    }

    /// Sends batches without end, as fast as Redis answers them.
    pub(super) async fn send(mut self) -> Result<()> {
        let mut received = vec![0; 16 << 10];
        let mut unanswered = 0;
        for batch in self.batches.iter().cycle() {
            while unanswered > (BATCHES_IN_FLIGHT - 1) * self.commands_per_batch {
                let length = self.stream.read(&mut received).await?;
                unanswered -= count_answers(&received[..length])?;
            }
            self.stream.write_all(batch).await?;
            unanswered += self.commands_per_batch;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn geoadd_has_longitude_latitude_and_number_of_the_courier() {
        let command = geoadd(&[(12, Position { lat_e7: 435_500_001, lng_e7: -59_200_000 })]);
        let expected = "*5|$6|GEOADD|$8|couriers|$10|-5.9200000|$10|43.5500001|$2|12|";
        assert_eq!(String::from_utf8(command).unwrap().replace("\r\n", "|"), expected);
    }

    #[test]
    fn number_of_geoadd_calls_is_read_from_the_statistics_and_is_0_before_the_first() {
        let other = "# Commandstats\r\ncmdstat_info:calls=3,usec=90\r\n";
        assert_eq!(geoadd_calls(other).unwrap(), 0);
        let statistics = format!("{other}cmdstat_geoadd:calls=512,usec=700\r\n");
        assert_eq!(geoadd_calls(&statistics).unwrap(), 512);
    }

    #[test]
    fn only_complete_answers_are_counted_and_an_error_answer_fails() {
        assert_eq!(count_answers(b":0\r\n:1\r\n:0").unwrap(), 2);
        assert!(count_answers(b":0\r\n-ERR invalid longitude\r\n").is_err());
        assert!(count_answers(b"").is_err());
    }
}
