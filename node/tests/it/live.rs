//! Reads event streams and WebSockets as an app does.

use crate::catch_up::caught_up;
use crate::city::{PATIENCE, TestCity};
use crate::http::{Api, respond, send};
use crate::people::{TestCourier, TestPerson};
use api::pings::{Ack, PROTOCOL};
use futures_util::{SinkExt, StreamExt};
use reqwest::Method;
use serde_json::{Value, json};
use tokio_tungstenite::tungstenite::{Message, client::IntoClientRequest};

/// A stream of server-sent events.
pub(crate) struct Stream {
    response: reqwest::Response,
    buffer: String,
    /// Id of the last event. A browser sends it as `Last-Event-ID` when it reconnects.
    pub(crate) last_id: String,
}

#[derive(Clone, Debug)]
pub(crate) struct Frame {
    pub(crate) id: String,
    pub(crate) event: String,
    pub(crate) data: Value,
}

impl Frame {
    /// Position of the event in the event feed.
    pub(crate) fn place(&self) -> (u64, u32) {
        let (index, number) = self.id.split_once('.').expect("an id");
        (index.parse().unwrap(), number.parse().unwrap())
    }
}

impl Stream {
    pub(crate) async fn open(api: &Api, path: &str) -> Self {
        Self::open_after(api, path, "").await
    }

    /// Opens an event stream that continues after the event with this id.
    pub(crate) async fn open_after(api: &Api, path: &str, last_id: &str) -> Self {
        let request = api.request(Method::GET, path).header("last-event-id", last_id);
        let response = respond(request).await.unwrap();
        if response.status() != 200 {
            panic!("{}", response.text().await.unwrap());
        }
        assert_eq!(response.headers()["content-type"], "text/event-stream");
        assert_eq!(response.headers()["cache-control"], "no-cache");
        Self { response, buffer: String::new(), last_id: last_id.to_owned() }
    }

    /// Reads all events up to the first one of this type.
    pub(crate) async fn until_event(&mut self, event: &str) -> Vec<Frame> {
        let mut frames = Vec::new();
        loop {
            let frame = self.next().await;
            let last = frame.event == event;
            frames.push(frame);
            if last {
                return frames;
            }
        }
    }

    pub(crate) async fn next(&mut self) -> Frame {
        self.next_or_end().await.expect("an open stream")
    }

    /// Reads the next event. `None` if the node has ended the stream.
    pub(crate) async fn next_or_end(&mut self) -> Option<Frame> {
        loop {
            if let Some((frame, rest)) = self.buffer.split_once("\n\n") {
                let part = |name: &str| {
                    let found = frame.lines().find_map(|line| line.strip_prefix(name));
                    found.unwrap_or_default().trim().to_owned()
                };
                let (id, event, data) = (part("id:"), part("event:"), part("data:"));
                self.buffer = rest.to_owned();
                if !id.is_empty() {
                    self.last_id.clone_from(&id);
                }
                // Heartbeats contain no event.
                if !event.is_empty() {
                    return Some(Frame { id, event, data: serde_json::from_str(&data).unwrap() });
                }
                continue;
            }
            let chunk = tokio::time::timeout(PATIENCE, self.response.chunk()).await;
            let chunk = chunk.expect("a frame in time").unwrap()?;
            self.buffer.push_str(std::str::from_utf8(&chunk).unwrap());
        }
    }

    /// Waits until the stream reports that it has sent all events up to this log entry.
    pub(crate) async fn until_passed(&mut self, index: u64) {
        while self.last_id.parse::<domain::Cursor>().is_ok_and(|at| at.index < index) {
            let chunk = tokio::time::timeout(PATIENCE, self.response.chunk()).await;
            let chunk = chunk.expect("a frame in time").unwrap().expect("an open stream");
            self.buffer.push_str(std::str::from_utf8(&chunk).unwrap());
            while let Some((frame, rest)) = self.buffer.split_once("\n\n") {
                assert!(!frame.contains("event:"), "nothing was expected: {frame}");
                if let Some(id) = frame.lines().find_map(|line| line.strip_prefix("id: ")) {
                    id.clone_into(&mut self.last_id);
                }
                self.buffer = rest.to_owned();
            }
        }
    }
}

/// A WebSocket connection.
pub(crate) struct Socket {
    ws: tokio_tungstenite::WebSocketStream<
        tokio_tungstenite::MaybeTlsStream<tokio::net::TcpStream>,
    >,
    pub(crate) last: Value,
}

impl Socket {
    pub(crate) async fn open(city: &TestCity, node: usize, by: &TestPerson, path: &str) -> Self {
        Self::connect(city, node, &by.token, path, None).await
    }

    /// Opens a socket with the subprotocol for binary positions.
    pub(crate) async fn open_for_pings(
        city: &TestCity,
        node: usize,
        token: &str,
        path: &str,
    ) -> Self {
        Self::connect(city, node, token, path, Some(PROTOCOL)).await
    }

    async fn connect(
        city: &TestCity,
        node: usize,
        token: &str,
        path: &str,
        protocol: Option<&str>,
    ) -> Self {
        let url = format!("{}{path}", city.url(node).replace("http", "ws"));
        caught_up(&url.parse().unwrap()).await;
        let mut request = url.into_client_request().unwrap();
        let bearer = format!("Bearer {token}");
        request.headers_mut().insert("authorization", bearer.parse().unwrap());
        if let Some(protocol) = protocol {
            request.headers_mut().insert("sec-websocket-protocol", protocol.parse().unwrap());
        }
        let (ws, _) = tokio_tungstenite::connect_async(request).await.unwrap();
        Self { ws, last: Value::Null }
    }

    /// Reads the next message. Returns `false` if the node has closed the connection.
    pub(crate) async fn next(&mut self) -> bool {
        loop {
            let frame = tokio::time::timeout(PATIENCE, self.ws.next()).await;
            match frame.expect("a frame in time") {
                Some(Ok(Message::Text(text))) => {
                    self.last = serde_json::from_str(&text).unwrap();
                    return true;
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                Some(Ok(Message::Close(_)) | Err(_)) | None => return false,
                Some(Ok(frame)) => panic!("no text: {frame}"),
            }
        }
    }

    /// Skips all messages before the first one of this type.
    pub(crate) async fn until(&mut self, kind: &str) -> &Value {
        while self.last["type"] != kind {
            assert!(self.next().await, "closed before {kind}");
        }
        &self.last
    }

    pub(crate) async fn say(&mut self, text: Value) {
        self.ws.send(Message::text(text.to_string())).await.unwrap();
    }

    pub(crate) async fn send_bytes(&mut self, frame: Vec<u8>) {
        assert!(self.try_send_bytes(frame).await, "an open socket");
    }

    /// Sends a binary message. Returns `false` if the node has closed the connection.
    pub(crate) async fn try_send_bytes(&mut self, frame: Vec<u8>) -> bool {
        self.ws.send(Message::binary(frame)).await.is_ok()
    }

    /// Skips all messages before the next ack of positions.
    pub(crate) async fn ack(&mut self) -> Ack {
        loop {
            let frame = tokio::time::timeout(PATIENCE, self.ws.next()).await;
            let frame = frame.expect("a frame in time").expect("an open socket").unwrap();
            if let Message::Binary(bytes) = frame {
                return Ack::decode(&bytes).unwrap();
            }
        }
    }
}

/// Phone of a courier, which shows offers and deliveries.
pub(crate) struct Phone {
    socket: Socket,
}

impl Phone {
    pub(crate) async fn open(city: &TestCity, node: usize, courier: &TestCourier) -> Self {
        let socket = Socket::open(city, node, &courier.person, "/v1/delivery/me/live").await;
        let mut phone = Self { socket };
        // The node sends the current work immediately.
        phone.next().await;
        assert_eq!(phone.last()["courier_id"], courier.courier_id);
        phone
    }

    pub(crate) async fn next(&mut self) {
        assert!(self.socket.next().await, "an open socket");
    }

    pub(crate) fn last(&self) -> &Value {
        &self.socket.last
    }

    pub(crate) async fn say(&mut self, report: Value) {
        self.socket.say(report).await;
    }

    /// Waits until the courier gets an offer for this order.
    pub(crate) async fn offered(&mut self, order_id: &str) -> Value {
        while self.last()["offers"][0]["order_id"] != order_id {
            self.next().await;
        }
        self.last()["offers"][0].clone()
    }

    /// Waits until the phone shows no offers any more, and returns the courier's deliveries.
    pub(crate) async fn last_work(&mut self) -> &Value {
        while self.last()["offers"] != json!([]) {
            self.next().await;
        }
        self.last()
    }
}

/// Reads all events of the event feed that a person may see from a node, page by page.
pub(crate) async fn feed_of(api: &Api, query: &str) -> Vec<Value> {
    let (mut all, mut after) = (Vec::new(), None::<String>);
    loop {
        let from = after.as_ref().map(|after| format!("&after={after}")).unwrap_or_default();
        let path = format!("/v1/events?limit=50{query}{from}");
        let page = send(api.request(Method::GET, &path)).await.ok(200);
        let events = page["events"].as_array().unwrap();
        all.extend(events.iter().cloned());
        let next = page["next"].as_str().unwrap().to_owned();
        if events.is_empty() {
            return all;
        }
        after = Some(next);
    }
}
