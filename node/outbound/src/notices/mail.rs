//! Sends mails by SMTP.
//!
//! A mail that is being sent cannot be cancelled, and its connection is usable again only after the
//! server's answer. So each mail has its own task that always runs to its end. A caller may stop
//! waiting. If it calls again with the same message id, it gets the answer of the first task.

use super::{OutgoingMessage, SendError};
use anyhow::Context;
use domain::ids::NoticeId;
use lettre::message::Mailbox;
use lettre::message::header::ContentType;
use lettre::transport::smtp::{AsyncSmtpTransportBuilder, Error};
use lettre::{AsyncSmtpTransport, AsyncTransport, Message, Tokio1Executor};
use parking_lot::Mutex;
use quick_cache::sync::Cache;
use reqwest::Url;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Semaphore, watch};
use tokio_util::task::TaskTracker;

/// Maximum time for sending one mail. A shorter time could send mails twice, because RFC 5321,
/// section 4.5.3.2, lets a server take long for each step: the greeting, the server's name, the
/// sender and the recipient (5 minutes each), the start of the data (2), the data (3) and the final
/// answer (10).
const WITHIN: Duration = Duration::from_secs(35 * 60);
/// Maximum number of mails whose result is cached, so that they are not sent again.
const BEGUN: usize = 50_000;
/// Maximum number of mails that are sent at the same time, each with its own connection. Without a
/// limit, a server that does not answer would keep more and more connections open.
const AT_ONCE: usize = 100;

type Server = AsyncSmtpTransport<Tokio1Executor>;
/// Result of sending a mail. `None` while it is being sent.
type MailResult = Option<Result<(), SendError>>;

/// Sends mails. Cheap to clone, with shared connections.
#[derive(Clone)]
pub(super) struct Mailer {
    parts: Arc<MailerState>,
}

struct MailerState {
    builder: AsyncSmtpTransportBuilder,
    server: Mutex<Server>,
    from: Mailbox,
    begun: Cache<NoticeId, watch::Receiver<MailResult>>,
    tasks: TaskTracker,
    places: Arc<Semaphore>,
}

impl fmt::Debug for Mailer {
    /// Omits the server and the password.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Mailer")
    }
}

impl Mailer {
    /// Creates a client for a mail server such as `smtps://user@mail.example.net`. The password is
    /// added to the URL. `connect_within` is the timeout for connecting only, not for sending.
    pub(super) fn new(
        url: &Url,
        from: &str,
        password: Option<&str>,
        connect_within: Duration,
    ) -> anyhow::Result<Self> {
        let mut url = url.clone();
        if let Some(password) = password {
            let set = url.set_password(Some(password));
            set.map_err(|()| anyhow::anyhow!("notices.email_url names a user for the password"))?;
        }
        let builder = Server::from_url(url.as_str())
            .map_err(|error| anyhow::anyhow!("notices.email_url: {}", said(&error)))?;
        let builder = builder.timeout(Some(connect_within));
        let from = from
            .parse()
            .context("notices.mail_from must be a sender such as fd <no-reply@city.example>")?;
        let (server, begun) = (Mutex::new(builder.clone().build()), Cache::new(BEGUN));
        let (tasks, places) = (TaskTracker::new(), Arc::new(Semaphore::new(AT_ONCE)));
        Ok(Self { parts: Arc::new(MailerState { builder, server, from, begun, tasks, places }) })
    }

    /// Sends a mail and returns the result. If a mail with the same id was sent or is being sent,
    /// no second one is sent. Sending continues even if the caller stops waiting.
    pub(super) async fn send(&self, letter: &OutgoingMessage) -> Result<(), SendError> {
        let begun = &self.parts.begun;
        let mut answer = begun.get_or_insert_with(&letter.key, || self.begin(letter))?;
        let broken = || SendError::NoAnswer("the connection was interrupted".to_owned());
        let answer = match answer.wait_for(Option::is_some).await {
            Ok(answer) => answer.clone().unwrap_or_else(|| Err(broken())),
            Err(_) => Err(broken()),
        };
        // A sent mail is never sent again. A failed one may be retried.
        if answer.is_err() {
            begun.remove(&letter.key);
        }
        answer
    }

    /// Waits until no mail is being sent.
    pub(super) async fn idle(&self) {
        self.parts.tasks.close();
        self.parts.tasks.wait().await;
    }

    fn begin(&self, letter: &OutgoingMessage) -> Result<watch::Receiver<MailResult>, SendError> {
        let mail = self.mail(letter)?;
        let place = Arc::clone(&self.parts.places).try_acquire_owned();
        let place = place.map_err(|_| {
            SendError::NoAnswer(format!("{AT_ONCE} e-mails are still waiting for the mail server"))
        })?;
        let (tell, told) = watch::channel(None);
        let mailer = self.clone();
        self.parts.tasks.spawn(async move {
            let answer = mailer.deliver(mail).await;
            drop(place);
            tell.send_replace(Some(answer));
        });
        Ok(told)
    }

    fn mail(&self, letter: &OutgoingMessage) -> Result<Message, SendError> {
        let from = &self.parts.from;
        let refused = |_| SendError::Refused("the message cannot be sent as an e-mail".to_owned());
        let to = letter
            .to
            .parse()
            .map_err(|_| SendError::Refused("invalid e-mail address".to_owned()))?;
        // Every attempt has the same id, so that servers and mail programs can detect repeats.
        let id = format!("<{}@{}>", letter.key, from.email.domain());
        Message::builder()
            .message_id(Some(id))
            .from(from.clone())
            .to(Mailbox::new(None, to))
            .subject(letter.title.clone())
            .header(ContentType::TEXT_PLAIN)
            .body(letter.text.clone())
            .map_err(refused)
    }

    async fn deliver(&self, mail: Message) -> Result<(), SendError> {
        let server = self.parts.server.lock().clone();
        match tokio::time::timeout(WITHIN, server.send(mail)).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(error)) if is_final(&error) => Err(SendError::Refused(said(&error))),
            Ok(Err(error)) => Err(SendError::NoAnswer(said(&error))),
            Err(_) => {
                // The answer may still arrive on this connection, so the connection must not be
                // used again.
                *self.parts.server.lock() = self.parts.builder.clone().build();
                Err(SendError::NoAnswer("time-out".to_owned()))
            }
        }
    }
}

/// Whether the server will never accept this mail, because the recipient's address does not exist
/// (status 550 to 559). An operator can correct other errors, such as a wrong password.
fn is_final(error: &Error) -> bool {
    error.status().is_some_and(|status| (550..560).contains(&u16::from(status)))
}

/// Describes an error by its status only, since the server's text often contains the address.
fn said(error: &Error) -> String {
    match error.status() {
        Some(status) => status.to_string(),
        None if error.is_timeout() => "time-out".to_owned(),
        None => "no connection".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::notice::Channel;
    use std::sync::atomic::{AtomicUsize, Ordering};
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::{TcpListener, TcpStream};

    /// A mail server that answers mails only when the test allows it.
    struct SlowMailServer {
        url: Url,
        taken: Arc<AtomicUsize>,
        answers: watch::Sender<bool>,
    }

    impl SlowMailServer {
        async fn start() -> Self {
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            let url = format!("smtp://{}", listener.local_addr().unwrap()).parse().unwrap();
            let (taken, answers) = (Arc::<AtomicUsize>::default(), watch::channel(false).0);
            let (count, told) = (Arc::clone(&taken), answers.subscribe());
            tokio::spawn(async move {
                while let Ok((stream, _)) = listener.accept().await {
                    tokio::spawn(serve(stream, Arc::clone(&count), told.clone()));
                }
            });
            Self { url, taken, answers }
        }

        fn taken(&self) -> usize {
            self.taken.load(Ordering::Relaxed)
        }
    }

    async fn serve(stream: TcpStream, taken: Arc<AtomicUsize>, mut told: watch::Receiver<bool>) {
        let (read, mut write) = stream.into_split();
        let mut lines = BufReader::new(read).lines();
        let (mut reply, mut text) = (Some("220 slow"), false);
        loop {
            if let Some(reply) = reply {
                write.write_all(format!("{reply}\r\n").as_bytes()).await.unwrap();
            }
            let Ok(Some(line)) = lines.next_line().await else { return };
            reply = match (text, line.as_str()) {
                (true, ".") => {
                    text = false;
                    taken.fetch_add(1, Ordering::Relaxed);
                    told.wait_for(|answers| *answers).await.unwrap();
                    Some("250 taken")
                }
                (true, _) => None,
                (false, "DATA") => {
                    text = true;
                    Some("354 go on")
                }
                (false, _) => Some("250 yes"),
            };
        }
    }

    fn letter(key: u8) -> OutgoingMessage {
        OutgoingMessage {
            key: NoticeId([key; 16]),
            channel: Channel::Email,
            to: "ana@example.org".to_owned(),
            title: "Your order".to_owned(),
            text: "It is on its way.".to_owned(),
        }
    }

    #[tokio::test]
    async fn mail_is_sent_once_although_callers_stop_waiting() {
        let server = SlowMailServer::start().await;
        let mailer =
            Mailer::new(&server.url, "no-reply@city.example", None, Duration::from_secs(120));
        let mailer = mailer.unwrap();
        let first = letter(1);
        for _ in 0..3 {
            let moment = Duration::from_millis(50);
            let gone = tokio::time::timeout(moment, mailer.send(&first)).await;
            assert!(gone.is_err(), "the server has not answered yet");
        }
        server.answers.send_replace(true);
        assert_eq!(mailer.send(&first).await, Ok(()));
        assert_eq!(mailer.send(&first).await, Ok(()), "told again, and not sent again");
        assert_eq!(server.taken(), 1);

        // The connection is in a valid state and sends the next mail.
        assert_eq!(mailer.send(&letter(2)).await, Ok(()));
        assert_eq!(server.taken(), 2);
        mailer.idle().await;
    }

    #[tokio::test]
    async fn parallel_mails_to_a_server_that_does_not_answer_are_limited() {
        let server = SlowMailServer::start().await;
        let mailer =
            Mailer::new(&server.url, "no-reply@city.example", None, Duration::from_secs(120));
        let mailer = mailer.unwrap();
        let numbered = |number: usize| {
            let mut key = [0; 16];
            key[..8].copy_from_slice(&number.to_be_bytes());
            OutgoingMessage { key: NoticeId(key), ..letter(0) }
        };
        for number in 0..AT_ONCE {
            let begun = tokio::time::timeout(Duration::ZERO, mailer.send(&numbered(number))).await;
            assert!(begun.is_err(), "the server has not answered yet");
        }
        let refused = mailer.send(&numbered(AT_ONCE)).await;
        assert!(matches!(refused, Err(SendError::NoAnswer(_))), "{refused:?}");

        server.answers.send_replace(true);
        mailer.idle().await;
        assert_eq!(mailer.send(&numbered(AT_ONCE)).await, Ok(()), "there is room again");
        assert_eq!(server.taken(), AT_ONCE + 1);
    }

    #[tokio::test]
    async fn failed_mail_is_retried() {
        let nobody = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url: Url = format!("smtp://{}", nobody.local_addr().unwrap()).parse().unwrap();
        drop(nobody);
        let mailer = Mailer::new(&url, "no-reply@city.example", None, Duration::from_secs(5));
        let mailer = mailer.unwrap();
        for _ in 0..2 {
            let answer = mailer.send(&letter(1)).await;
            assert!(matches!(answer, Err(SendError::NoAnswer(_))), "{answer:?}");
        }
        let wrong = OutgoingMessage { to: "ana@@example.org".to_owned(), ..letter(2) };
        assert_eq!(
            mailer.send(&wrong).await,
            Err(SendError::Refused("invalid e-mail address".to_owned()))
        );
    }
}
