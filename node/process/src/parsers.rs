//! Parses uploaded files in child processes with caps on memory and time, since a small file can
//! describe a huge content (docs/adr/0032-uploads.md).

use rustix::process::{Resource, Rlimit, Signal, getrlimit, setrlimit};
use std::io::{self, Read, Write};
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::sync::OnceLock;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::process::{Child, Command};
use tokio::task::JoinError;

/// Most memory that a child can allocate.
const MEMORY_BYTES: u64 = 512 << 20;
/// Variable with a child's share of the node's budget, in bytes.
const SHARE: &str = "FD_PARSER_BYTES";
/// Longest wait for a child on a busy machine. A request usually ends it earlier.
const ENDED_WITHIN: Duration = Duration::from_secs(60);
/// Largest result that the node reads from a child.
const RESULT_BYTES: u64 = 32 << 20;
/// First argument of a child. The second is the name of its parser.
const ARGUMENT: &str = "--parse-upload";
/// Variable with the memory of a child that works for minutes, in bytes.
const LONG_WORK: &str = "FD_LONG_WORK_BYTES";
/// `nice` value of such a child, which gives it a tenth of the time of a busy thread.
const LONG_WORK_NICE: i32 = 10;
/// Exit code of a Rust program after a panic.
const PANICKED: i32 = 101;
/// Path of the running program, even after an upgrade has replaced its file.
const RUNNING: &str = "/proc/self/exe";

/// Program that is started as the child. Without one, files are parsed on a thread.
static PROGRAM: OnceLock<Option<PathBuf>> = OnceLock::new();

/// Parser of one kind of uploaded file.
#[derive(Clone, Copy, Debug)]
pub struct Parser {
    /// Name on the child's command line.
    pub name: &'static str,
    /// Most processor time of a child. It also ends a child whose node was killed.
    pub seconds: u64,
    /// Converts the input to the encoded result, which may be a refusal of the file.
    pub parse: fn(&[u8]) -> io::Result<Vec<u8>>,
}

/// Reason why a parser gave no result.
#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    /// The file needs too much memory or processor time.
    #[error("reading the file takes too much memory or time")]
    TooCostly,
    /// The file made the parser panic.
    #[error("the file is damaged")]
    Damaged,
    /// The child did not start, was stopped or got no processor. A retry may succeed.
    #[error("the node cannot read files at the moment")]
    Unavailable(#[from] io::Error),
    /// The thread that stands in for a child panicked.
    #[error("the thread that read the file failed")]
    Thread(#[from] JoinError),
}

impl Parser {
    /// Parses the input in a child, which is killed if the future is dropped. Holds `turn` as long
    /// as the work lasts, so that the caller's semaphore limits the number of children.
    ///
    /// # Errors
    /// If the child exceeds a cap or fails.
    pub async fn run(
        self,
        input: Vec<u8>,
        turn: impl Send + 'static,
    ) -> Result<Vec<u8>, ParseError> {
        let Some(program) = PROGRAM.get_or_init(find_program) else {
            let parsing = tokio::task::spawn_blocking(move || {
                let _turn = turn;
                (self.parse)(&input)
            });
            return Ok(parsing.await??);
        };
        let result = tokio::time::timeout(ENDED_WITHIN, self.in_child(program, input)).await;
        let result = result.unwrap_or_else(|late| Err(io::Error::from(late).into()));
        result.inspect_err(|error| tracing::warn!(?error, kind = self.name, "a file was not read"))
    }

    /// Does long work in a child with a low priority, which is killed if the future is dropped.
    /// `progress` gets what the parser passes to [`report_progress`]. The result must be one line
    /// of text, and no bare number.
    ///
    /// # Errors
    /// If the child exceeds a cap or fails, or if there is no program to start.
    pub async fn run_long(
        self,
        input: Vec<u8>,
        memory_bytes: u64,
        progress: impl Fn(f64),
    ) -> Result<Vec<u8>, ParseError> {
        let program = PROGRAM.get_or_init(find_program).as_deref();
        let program = program.ok_or_else(|| io::Error::other("fdnode was not found"))?;
        let memory = memory_bytes.to_string();
        // The stack of each further thread would count towards the cap.
        let variables = [(LONG_WORK, memory.as_str()), ("RAYON_NUM_THREADS", "1")];
        let mut child = self.start(program, &input, &variables).await?;
        let output = child.stdout.take().expect("stdout is a pipe").take(RESULT_BYTES);
        let (mut lines, mut result) = (BufReader::new(output).lines(), Vec::new());
        while let Some(line) = lines.next_line().await? {
            match line.parse() {
                Ok(done) => progress(done),
                Err(_) => result = line.into_bytes(),
            }
        }
        drop(lines);
        let status = child.wait().await?;
        if status.success() { Ok(result) } else { Err(failure(status)) }
    }

    async fn start(
        self,
        program: &Path,
        input: &[u8],
        variables: &[(&str, &str)],
    ) -> io::Result<Child> {
        let mut child = Command::new(program)
            .arg0("fdnode")
            .args([ARGUMENT, self.name])
            // Variables may hold secrets.
            .env_clear()
            .envs(std::env::vars_os().filter(|(name, _)| name == "LD_LIBRARY_PATH"))
            // Otherwise the allocator maps a gigabyte before the cap is set.
            .env("MIMALLOC_ARENA_RESERVE", "0")
            .env(SHARE, crate::memory::budget().child_bytes().min(MEMORY_BYTES).to_string())
            .envs(variables.iter().copied())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()?;
        child.stdin.take().expect("stdin is a pipe").write_all(input).await?;
        Ok(child)
    }

    async fn in_child(self, program: &Path, input: Vec<u8>) -> Result<Vec<u8>, ParseError> {
        let mut child = self.start(program, &input, &[]).await?;
        let mut output = child.stdout.take().expect("stdout is a pipe").take(RESULT_BYTES);
        let mut result = Vec::new();
        output.read_to_end(&mut result).await?;
        if output.limit() == 0 {
            return Err(ParseError::TooCostly);
        }
        let status = child.wait().await?;
        if status.success() { Ok(result) } else { Err(failure(status)) }
    }

    /// Does the work of a child: sets its caps, and converts stdin to stdout.
    fn serve(&self) -> io::Result<()> {
        // Fails only where core dumps are off already.
        let _ = crate::private::keep_private();
        // If the machine runs out of memory first, Linux ends the child and not the node.
        let _ = std::fs::write("/proc/self/oom_score_adj", "1000");
        let bytes_in = |name| std::env::var(name).ok()?.parse::<u64>().ok();
        let long_work = bytes_in(LONG_WORK);
        if long_work.is_some() {
            // A system that forbids it only makes the node slower meanwhile.
            let _ = rustix::process::nice(LONG_WORK_NICE);
        }
        let memory_bytes = long_work.or(bytes_in(SHARE)).unwrap_or(MEMORY_BYTES);
        for (resource, cap) in [(Resource::Data, memory_bytes), (Resource::Cpu, self.seconds)] {
            let cap = Some(getrlimit(resource).current.map_or(cap, |given| given.min(cap)));
            setrlimit(resource, Rlimit { current: cap, maximum: cap })?;
        }
        let mut input = Vec::new();
        io::stdin().read_to_end(&mut input)?;
        io::stdout().write_all(&(self.parse)(&input)?)?;
        io::stdout().flush()
    }
}

/// Tells the node the progress of [`Parser::run_long`], from 0 to 1. Exits if the node is gone.
pub fn report_progress(done: f64) {
    if writeln!(io::stdout(), "{done:.3}").is_err() {
        std::process::exit(1);
    }
}

fn failure(status: ExitStatus) -> ParseError {
    // A failed allocation aborts, and the kernel kills at the end of the processor time.
    let caps = [Signal::ABORT, Signal::SEGV, Signal::KILL, Signal::XCPU].map(Signal::as_raw);
    match (status.code(), status.signal()) {
        (Some(PANICKED), _) => ParseError::Damaged,
        (_, Some(signal)) if caps.contains(&signal) => ParseError::TooCostly,
        _ => io::Error::other(format!("the child ended with {status}")).into(),
    }
}

/// Parses one file and exits if this process is a child. Otherwise makes this program the child
/// of its own nodes.
pub fn serve_if_child(parsers: &[Parser]) {
    let mut arguments = std::env::args_os().skip(1);
    if arguments.next().is_some_and(|first| first == ARGUMENT) {
        let name = arguments.next().unwrap_or_default();
        let parser = parsers.iter().find(|parser| name == parser.name);
        std::process::exit(i32::from(parser.is_none_or(|parser| parser.serve().is_err())));
    }
    let running = Some(PathBuf::from(RUNNING)).filter(|path| path.exists());
    PROGRAM.get_or_init(|| running.or_else(|| std::env::current_exe().ok()));
}

/// Chooses the `fdnode` beside this program as the child, unless [`serve_if_child`] was called.
/// Warns if there is none.
fn find_program() -> Option<PathBuf> {
    let beside = std::env::current_exe().ok().and_then(|own| {
        // Cargo puts a test into `build/CRATE/HASH/out`, below the programs.
        let is_test = own.parent()?.ends_with("out");
        Some(own.ancestors().nth(if is_test { 5 } else { 1 })?.join("fdnode"))
    });
    let program = beside.filter(|path| path.is_file());
    if program.is_none() {
        tracing::warn!("uploads are parsed without caps: call node::parse_upload_if_child in main");
    }
    program
}
