//! Tests Stripe, mail and Twilio when they are entered in a running city.

mod closed;
mod entering;

use crate::city::until;
use crate::fake_stripe::FakeStripe;
use crate::phones::fake_twilio::{ACCOUNT, FakeTwilio, SENDER, TOKEN};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::sync::Arc;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

const PAYMENTS: &str = "/v1/admin/services/payments";
const MAIL: &str = "/v1/admin/services/mail";
const TWILIO: &str = "/v1/admin/services/twilio";
/// Lets webhooks and pushes go to this machine.
const PLAIN: &str = "[webhooks]\nplain_on_loopback = true\n";

fn keys_of(stripe: &FakeStripe, secret_key: &str, public_key: &str) -> Value {
    json!({"url": stripe.url, "secret_key": secret_key, "public_key": public_key,
        "webhook_secret": "whsec_fake"})
}

fn account_of(twilio: &FakeTwilio) -> Value {
    json!({"url": twilio.url, "account": ACCOUNT, "token": TOKEN, "from": SENDER})
}

pub(crate) fn mail_at(port: u16) -> Value {
    json!({"host": "127.0.0.1", "port": port, "security": "none", "from": "no-reply@city.example"})
}

fn with(mut settings: Value, name: &str, value: &str) -> Value {
    settings[name] = json!(value);
    settings
}

/// A mail server that knows one login and one sender.
#[derive(Clone)]
struct Mailbox {
    port: u16,
    mails: Arc<Mutex<Vec<String>>>,
}

impl Mailbox {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mailbox = Self { port: listener.local_addr().unwrap().port(), mails: Arc::default() };
        let serving = mailbox.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serving.clone().talk(stream));
            }
        });
        mailbox
    }

    fn settings(&self) -> Value {
        with(with(mail_at(self.port), "user", "fd"), "password", "right")
    }

    async fn talk(self, stream: TcpStream) -> Option<()> {
        let (mut lines, mut reply) = (BufReader::new(stream).lines(), "220 hello");
        loop {
            lines.get_mut().write_all(format!("{reply}\r\n").as_bytes()).await.ok()?;
            let mut said = lines.next_line().await.ok()??;
            if reply.starts_with("354") {
                while !said.ends_with("\n.") {
                    said = format!("{said}\n{}", lines.next_line().await.ok()??);
                }
                self.mails.lock().push(std::mem::take(&mut said));
            }
            reply = match said.get(..4).unwrap_or_default() {
                "EHLO" => "250-hello\r\n250 AUTH PLAIN",
                "AUTH" if said.ends_with("AGZkAHJpZ2h0") => "235 welcome",
                "AUTH" => "535 5.7.8 Bad credentials",
                "MAIL" if !said.contains("@city.example") => "553 5.7.1 Sender is not yours",
                "RCPT" if said.contains("no-reply") => "550 5.1.1 No such mailbox",
                "DATA" => "354 go on",
                _ => "250 yes",
            };
        }
    }

    /// Waits for a mail with this text, and returns all.
    async fn has(&self, text: &str) -> Vec<String> {
        let has = |all: &Vec<String>| all.iter().any(|mail| mail.contains(text));
        until(text, async || Some(self.mails.lock().clone()).filter(has)).await
    }
}
