//! Runs a real mail server on loopback.

use crate::city::{own_ports, until};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use tempfile::NamedTempFile;

/// A process of the independent mail server aiosmtpd. It prints the mails that it receives.
pub(crate) struct MailServer {
    child: Child,
    pub(crate) port: u16,
    pub(crate) printed: NamedTempFile,
    _ports: TcpListener,
}

impl MailServer {
    /// Starts the mail server. Skips the test and returns `None` if it is not installed.
    pub(crate) async fn start() -> Option<Self> {
        let python = test_needs::python_program("aiosmtpd", "python")?;
        let (kept, ports) = own_ports();
        let port = ports[0];
        let mut command = Command::new(python);
        command.args(["-u", "-m", "aiosmtpd", "-n", "-l", &format!("127.0.0.1:{port}")]);
        command.args(["-c", "aiosmtpd.handlers.Debugging", "stdout"]);
        let printed = NamedTempFile::new().unwrap();
        let child =
            command.stdout(printed.reopen().unwrap()).stderr(Stdio::null()).spawn().unwrap();
        let server = Self { child, port, printed, _ports: kept };
        until("the mail server listens", async || {
            TcpStream::connect(("127.0.0.1", server.port)).ok().map(drop)
        })
        .await;
        Some(server)
    }

    pub(crate) fn text(&self) -> String {
        std::fs::read_to_string(&self.printed).unwrap()
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
