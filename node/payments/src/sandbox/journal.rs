//! Stores every change of the simulated payment gateway in a file (journal) of JSON lines, before
//! the answer is sent.
//!
//! While the disk is busy, new lines are collected and then written together. Every answer waits
//! until all changes that it shows are on disk. So a crash never takes back what a caller was told.

use super::bank::Message;
use super::stripe::StripeChanges;
use anyhow::Context;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::fs::File;
use std::io::{BufRead, BufReader, Seek, Write};
use std::path::Path;
use std::sync::mpsc;
use tokio::sync::watch;

/// Maximum number of lines that wait for the disk. Further callers must wait.
const QUEUE: usize = 4_096;

/// One line of the journal: changes in the imitation of Stripe, or a received message.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct JournalLine {
    /// Number of the line, beginning with 1.
    pub n: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stripe: Option<StripeChanges>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<Message>,
    /// A changed charge. Only journals of release 0.4 and earlier have it.
    #[serde(default, skip_serializing)]
    pub charge: Option<Value>,
    /// A transfer in such a journal.
    #[serde(default, skip_serializing)]
    pub transfer: Option<Value>,
}

/// The journal file. Cheap to clone.
#[derive(Clone, Debug)]
pub(super) struct Journal {
    lines: mpsc::SyncSender<JournalLine>,
    synced: watch::Receiver<u64>,
}

/// The journal cannot be written any more, for example because the disk is full.
#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error("the journal cannot be written")]
pub(super) struct JournalError;

impl Journal {
    /// Opens or creates the journal. Returns it with the lines that it contains. An incomplete last
    /// line is removed, since the answer to that change was never sent.
    pub(super) fn open(dir: &Path) -> anyhow::Result<(Self, Vec<JournalLine>)> {
        std::fs::create_dir_all(dir).with_context(|| dir.display().to_string())?;
        let path = dir.join("journal.jsonl");
        let file = File::options().read(true).append(true).create(true).open(&path);
        let mut file = file.with_context(|| path.display().to_string())?;
        let (held, whole_bytes) = read(&file).with_context(|| path.display().to_string())?;
        file.set_len(whole_bytes)?;
        file.seek(std::io::SeekFrom::End(0))?;
        file.sync_all()?;
        let last = held.last().map_or(0, |line| line.n);
        let (lines, waiting) = mpsc::sync_channel(QUEUE);
        let (tell, synced) = watch::channel(last);
        std::thread::Builder::new()
            .name("journal".to_owned())
            .spawn(move || write(&mut file, &waiting, &tell))?;
        Ok((Self { lines, synced }, held))
    }

    /// Adds a line to be written. Lines are written in the order in which they were added.
    pub(super) fn append(&self, line: JournalLine) {
        // Fails after a write error. Callers get that error from `synced`.
        let _ = self.lines.send(line);
    }

    /// Waits until the line with this number and all before it are on disk.
    ///
    /// # Errors
    /// If the journal cannot be written.
    pub(super) async fn synced(&self, n: u64) -> Result<(), JournalError> {
        let mut synced = self.synced.clone();
        synced.wait_for(|reached| *reached >= n).await.map(drop).map_err(|_| JournalError)
    }
}

fn read(file: &File) -> anyhow::Result<(Vec<JournalLine>, u64)> {
    let (mut lines, mut whole_bytes) = (Vec::new(), 0);
    let mut reader = BufReader::new(file);
    let mut text = String::new();
    loop {
        text.clear();
        let bytes = reader.read_line(&mut text)?;
        if bytes == 0 || !text.ends_with('\n') {
            return Ok((lines, whole_bytes));
        }
        let line = serde_json::from_str(&text);
        lines.push(line.with_context(|| format!("line {}", lines.len() + 1))?);
        whole_bytes += bytes as u64;
    }
}

fn write(file: &mut File, waiting: &mpsc::Receiver<JournalLine>, tell: &watch::Sender<u64>) {
    let mut text = Vec::new();
    while let Ok(first) = waiting.recv() {
        text.clear();
        let mut last = 0;
        for line in std::iter::once(first).chain(waiting.try_iter().take(QUEUE)) {
            last = line.n;
            if serde_json::to_writer(&mut text, &line).is_err() {
                return;
            }
            text.push(b'\n');
        }
        if let Err(error) = file.write_all(&text).and_then(|()| file.sync_data()) {
            tracing::error!(%error, "the journal cannot be written");
            return;
        }
        tell.send_replace(last);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn message(n: u64) -> JournalLine {
        let text = |what: &str| format!("{what} {n}");
        let message = Message {
            key: text("key"),
            channel: "sms".to_owned(),
            to: text("to"),
            title: None,
            text: text("text"),
        };
        JournalLine { n, message: Some(message), ..JournalLine::default() }
    }

    #[tokio::test]
    async fn synced_journal_lines_survive_and_an_incomplete_last_line_is_removed() {
        let dir = tempfile::tempdir().unwrap();
        let (journal, held) = Journal::open(dir.path()).unwrap();
        assert!(held.is_empty());
        (1..=3).for_each(|n| journal.append(message(n)));
        journal.synced(3).await.unwrap();
        drop(journal);
        let path = dir.path().join("journal.jsonl");
        let mut file = File::options().append(true).open(&path).unwrap();
        file.write_all(b"{\"n\":4,\"mess").unwrap();
        let (journal, held) = Journal::open(dir.path()).unwrap();
        assert_eq!(held.iter().map(|line| line.n).collect::<Vec<_>>(), [1, 2, 3]);
        journal.append(message(4));
        journal.synced(4).await.unwrap();
        let (_, held) = Journal::open(dir.path()).unwrap();
        assert_eq!(held.len(), 4);
        std::fs::write(&path, "no line\n").unwrap();
        assert!(Journal::open(dir.path()).is_err(), "a damaged middle is not skipped");
    }
}
