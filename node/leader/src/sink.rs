//! Publishes the event feed to the configured message broker.

use super::LeaderContext;
use node_outbound::sinks::{Message, Nats, SinkError, Stream};
use std::convert::Infallible;
use std::time::Duration;
use tokio_util::sync::CancellationToken;

/// Maximum number of events that are published at once.
const AT_ONCE: usize = 500;
/// One day. `feed.keep_days` in the configuration counts in this unit.
const DAY: Duration = Duration::from_secs(24 * 3_600);
/// Delay after the first failed attempt to publish events. It doubles each time.
const RETRY_FIRST: Duration = Duration::from_millis(200);
/// Longest delay between two attempts.
const RETRY_LONGEST: Duration = Duration::from_secs(30);

pub(super) async fn run(desk: LeaderContext, stop: CancellationToken) {
    let Some(sink) = desk.sink.clone() else {
        return;
    };
    let (mut wait, mut told) = (RETRY_FIRST, String::new());
    loop {
        let mut progress = false;
        let failed = tokio::select! {
            () = stop.cancelled() => return,
            failed = follow(&desk, &sink, &mut progress) => failed,
        };
        let Err(error) = failed;
        // After a success the next failure has a new cause, so the delay starts again.
        wait = if progress { RETRY_FIRST } else { (wait * 2).min(RETRY_LONGEST) };
        desk.metrics.sink_failed();
        // Logs the same error only once while the broker is down.
        let why = error.to_string();
        if progress || why != told {
            tracing::warn!(%error,
                "events could not be published to the broker; they will be sent again");
            told = why;
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(wait) => {}
        }
    }
}

/// Reason why publishing was interrupted.
#[derive(Debug, thiserror::Error)]
enum PublishError {
    #[error(transparent)]
    Sink(#[from] SinkError),
    #[error("the feed cannot be read: {0}")]
    Feed(#[from] storage::Error),
    #[error("this node has stopped")]
    Node,
}

/// Publishes all events that the broker has not stored yet, and then each new one, until an error
/// occurs.
async fn follow(
    desk: &LeaderContext,
    sink: &Nats,
    progress: &mut bool,
) -> Result<Infallible, PublishError> {
    let mut applied = desk.city.applied_watch();
    let keep = DAY * desk.keep_days;
    let mut stream = sink.open(keep).await?;
    tracing::info!(after = %stream.cursor(), "events are published to the broker");
    loop {
        applied.mark_unchanged();
        if publish(desk, &mut stream).await? == 0 {
            applied.changed().await.map_err(|_| PublishError::Node)?;
        } else {
            *progress = true;
        }
    }
}

/// Publishes the next events. Returns their number.
async fn publish(desk: &LeaderContext, stream: &mut Stream) -> Result<usize, PublishError> {
    let page = match desk.reader.view().feed(stream.cursor(), AT_ONCE) {
        Ok(page) => page,
        Err(storage::Error::BehindRetention { oldest }) => {
            tracing::warn!(
                after = %stream.cursor(), %oldest,
                "events were deleted before they were published to the broker: increase \
                 feed.keep_days"
            );
            stream.publish_gap(oldest, desk.names_city(oldest)).await?;
            desk.metrics.sink_gap();
            return Ok(1);
        }
        Err(error) => return Err(error.into()),
    };
    let events = page.events.iter().map(|event| Message {
        at: event.cursor,
        names_city: desk.names_city(event.cursor),
        kind: event.event.name(),
        text: node_live::hub::text(&desk.facts, event),
    });
    let events: Vec<Message> = events.collect();
    let count = events.len();
    stream.publish(events).await?;
    let behind = desk.city.applied().saturating_sub(stream.cursor().index);
    desk.metrics.sink_published(count, if count < AT_ONCE { 0 } else { behind });
    Ok(count)
}
