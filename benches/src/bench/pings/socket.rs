//! Small WebSocket client for the sockets that take positions. Frames can be prepared in advance,
//! so that the load generator needs little processor time beside the nodes that it measures.

use std::net::SocketAddr;

use anyhow::{Context, Result, bail, ensure};
use api::pings::PROTOCOL;
use hyper::header::HeaderValue;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::http::ANSWER_WITHIN;
use crate::tls::{NodeStream, secure};

/// Path of a courier's own socket.
pub(in crate::bench) const COURIER_PATH: &str = "/v1/delivery/me/live";
/// Operation code of a text frame.
pub(in crate::bench) const TEXT: u8 = 1;
/// Operation code of a binary frame.
pub(in crate::bench) const BINARY: u8 = 2;
/// Operation code of the frame that closes a socket.
const CLOSE: u8 = 8;
/// Bit that marks the last frame of a message in the first byte, and a masked frame in the second.
const HIGH_BIT: u8 = 0x80;
/// Value of the length field that announces a length of two bytes.
const LONG: u8 = 126;
/// Mask of all frames. The server has the same work as with a random one.
const MASK: [u8; 4] = [0x37, 0xfa, 0x21, 0x3d];

/// Open WebSocket.
#[derive(Debug)]
pub(in crate::bench) struct PingSocket {
    stream: NodeStream,
    /// Received bytes that have not been parsed yet.
    unread: Vec<u8>,
}

/// Opens a connection that sends each write at once. Its port is free at once after it is closed,
/// because several rounds of 10,000 connections would use up all ports.
pub(super) async fn connect(to: SocketAddr) -> Result<TcpStream> {
    let stream = TcpStream::connect(to).await.with_context(|| format!("cannot connect to {to}"))?;
    stream.set_nodelay(true)?;
    stream.set_zero_linger()?;
    Ok(stream)
}

/// Appends one masked frame with a payload of less than 64 KiB.
pub(in crate::bench) fn put_frame(out: &mut Vec<u8>, code: u8, payload: &[u8]) {
    out.push(HIGH_BIT | code);
    let length = u16::try_from(payload.len()).expect("frames of positions are below 64 KiB");
    if length < u16::from(LONG) {
        out.push(HIGH_BIT | length as u8);
    } else {
        out.push(HIGH_BIT | LONG);
        out.extend(length.to_be_bytes());
    }
    out.extend(MASK);
    out.extend(payload.iter().enumerate().map(|(at, byte)| byte ^ MASK[at % MASK.len()]));
}

/// Removes the first frame from bytes that a server sent, and returns its operation code and
/// payload. `None` if the frame is not complete yet.
fn take_frame(unread: &mut Vec<u8>) -> Result<Option<(u8, Vec<u8>)>> {
    let (start, length) = match unread[..] {
        [_, length, ..] if length < LONG => (2, usize::from(length)),
        [_, LONG, high, low, ..] => (4, usize::from(u16::from_be_bytes([high, low]))),
        [_, length, ..] if length > LONG => bail!("a frame is masked or larger than 64 KiB"),
        _ => return Ok(None),
    };
    let Some(payload) = unread.get(start..start + length) else { return Ok(None) };
    let frame = (unread[0] & 0x0f, payload.to_vec());
    unread.drain(..start + length);
    Ok(Some(frame))
}

impl PingSocket {
    /// Opens the socket at `path` with an access token.
    ///
    /// # Errors
    /// The node refuses the socket, or does not answer in time.
    pub(in crate::bench) async fn open(
        to: SocketAddr,
        path: &str,
        bearer: &HeaderValue,
    ) -> Result<Self> {
        let request = format!(
            "GET {path} HTTP/1.1\r\nHost: {to}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\
             Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ZmRsb2FkLWZkbG9hZC1mZA==\r\n\
             Sec-WebSocket-Protocol: {PROTOCOL}\r\nAuthorization: {}\r\n\r\n",
            bearer.to_str()?
        );
        let upgrade = async {
            let stream = secure(to, connect(to).await?).await?;
            let mut socket = Self { stream, unread: Vec::new() };
            socket.send(request.as_bytes()).await?;
            loop {
                socket.read_more().await?;
                let end = socket.unread.windows(4).position(|window| window == b"\r\n\r\n");
                let Some(end) = end else { continue };
                let answer = String::from_utf8_lossy(&socket.unread);
                ensure!(answer.starts_with("HTTP/1.1 101"), "{path} is refused: {answer}");
                socket.unread.drain(..end + 4);
                return anyhow::Ok(socket);
            }
        };
        let opened = tokio::time::timeout(ANSWER_WITHIN, upgrade).await;
        opened.with_context(|| format!("{to} does not open {path} in time"))?
    }

    /// Sends frames that [`put_frame`] has prepared.
    pub(in crate::bench) async fn send(&mut self, frames: &[u8]) -> Result<()> {
        self.stream.write_all(frames).await?;
        Ok(self.stream.flush().await?)
    }

    /// Waits for the next text or binary message, and returns its operation code and payload.
    ///
    /// # Errors
    /// The node closes the socket.
    pub(in crate::bench) async fn next(&mut self) -> Result<(u8, Vec<u8>)> {
        loop {
            match take_frame(&mut self.unread)? {
                Some(message @ (TEXT | BINARY, _)) => return Ok(message),
                Some((CLOSE, reason)) => {
                    let reason = String::from_utf8_lossy(reason.get(2..).unwrap_or_default());
                    bail!("the node closes a socket: {reason}");
                }
                // Pings need no answer, because any frame shows that the client is alive.
                Some(_) => {}
                None => self.read_more().await?,
            }
        }
    }

    /// Returns the connection for writes that never wait. The runtime no longer watches it.
    pub(super) fn into_unwatched(self) -> Result<std::net::TcpStream> {
        let NodeStream::Left(plain) = self.stream else { bail!("TLS needs the runtime") };
        Ok(plain.into_std()?)
    }

    async fn read_more(&mut self) -> Result<()> {
        self.unread.reserve(1_024);
        ensure!(self.stream.read_buf(&mut self.unread).await? > 0, "the node closes a socket");
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn masked_text_frame_equals_the_example_in_rfc_6455() {
        let mut frame = Vec::new();
        put_frame(&mut frame, TEXT, b"Hello");
        assert_eq!(frame, [0x81, 0x85, 0x37, 0xfa, 0x21, 0x3d, 0x7f, 0x9f, 0x4d, 0x51, 0x58]);
    }

    #[test]
    fn frame_of_126_bytes_has_a_length_of_two_bytes() {
        let mut frame = Vec::new();
        put_frame(&mut frame, BINARY, &[0; 126]);
        assert_eq!((&frame[..4], frame.len()), (&[0x82, 0xfe, 0, 126][..], 134));
    }

    #[test]
    fn received_frame_is_taken_only_when_it_is_complete() {
        let whole = [&[0x82, 126, 1, 0][..], &[9; 256]].concat();
        for length in 0..whole.len() {
            assert_eq!(take_frame(&mut whole[..length].to_vec()).unwrap(), None);
        }
        let mut unread = [&whole[..], &[0x81, 1, b'a']].concat();
        assert_eq!(take_frame(&mut unread).unwrap(), Some((BINARY, vec![9; 256])));
        assert_eq!(take_frame(&mut unread).unwrap(), Some((TEXT, vec![b'a'])));
        assert!(unread.is_empty());
    }
}
