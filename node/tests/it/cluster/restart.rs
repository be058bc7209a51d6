//! Tests what clients see while a node starts again.

use crate::city::{TestCity, until};
use tokio::net::TcpStream;

#[tokio::test(flavor = "multi_thread")]
async fn restarting_node_refuses_connections_until_it_can_answer() {
    let mut city = TestCity::start_three().await;
    city.stop_node(3).await;
    let address = city.config(3).node.http_listen;
    let accepted = until("the port accepts", async || TcpStream::connect(address).await.ok());
    tokio::select! {
        biased;
        started = city.try_start_node(3) => started.unwrap(),
        _ = accepted => panic!("a client would wait at a node that does not answer yet"),
    }
    city.ready().await;
    city.end().await;
}
