//! Answers long reads on separate threads, so that many searches do not delay orders.
//!
//! A read is long if it grows with the city or with a menu. All `GET` requests count as long,
//! except the few that clients repeat while they wait for food or for work. The handlers of the
//! search and of the list of restaurants choose their threads: see [`super::brief_reads`].

use super::late_keys;
use crate::http::request::error::{ApiError, ApiResult};
use api::apps;
use api::codes::Code;
use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::Method;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::StreamExt;
use node_people::vault::People;
use node_process::threads::LongReads;
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio_stream::wrappers::ReceiverStream;

/// Routes of short reads: each returns a single record, the present work of a courier or kitchen,
/// or data of this node.
const SHORT: [&str; 20] = [
    "/",
    "/health",
    "/ready",
    "/metrics",
    "/city",
    "/admin/cluster",
    "/admin/cluster/level",
    "/order/{order_id}",
    "/order/{order_id}/status",
    "/restaurant/{id}/orders",
    "/delivery/assignments",
    "/restaurant/{id}/cancellations",
    "/delivery/{id}",
    "/delivery/{id}/route",
    "/delivery/{id}/waiting",
    "/delivery/{id}/order/{order_id}/loss",
    "/track/osmand",
    "/quotes/{id}",
    "/me",
    "/map/{hash}/{level}/{x}/{tile}",
];
/// Routes whose handlers move to the threads for long reads only if a request needs it.
const MOSTLY_BRIEF: [&str; 2] = ["/search", "/restaurants"];
/// Beginnings of the routes of couriers, kitchens and operators. All others count as browsing.
const WORK: [&str; 6] = ["/delivery/", "/restaurant/", "/admin/", "/nav/", "/order/", "/events"];
/// Path suffixes of the routes whose responses stay open until the client disconnects.
const FOLLOWED: [&str; 3] = ["/stream", "/live", "/events"];

/// Runs the handler of a request, on the threads for long reads if it may take long.
pub(super) async fn run(
    reads: &LongReads,
    people: Option<&People>,
    route: Option<&str>,
    request: Request,
    next: Next,
) -> Response {
    let may_decrypt = |route: &str| {
        !MOSTLY_BRIEF.contains(&route.strip_prefix("/v1").unwrap_or(route))
            && !FOLLOWED.iter().any(|end| route.ends_with(end))
    };
    let people = (request.method() == Method::GET && route.is_some_and(may_decrypt))
        .then(|| people.cloned())
        .flatten();
    if !route.is_some_and(|route| is_long(request.method(), route, request.uri().query())) {
        return late_keys::run(people, request, next).await;
    }
    let place = if route.is_some_and(is_work) { reads.place() } else { reads.browsing_place() };
    match aside(reads, place, late_keys::run(people, request, next)).await {
        Ok(response) => made_aside(reads, response),
        Err(fail) => fail.into_response(),
    }
}

/// Runs work on the threads for long reads, if it has got a place among them.
///
/// # Errors
/// `shedding` if too many long reads wait, `no_leader` if the node is stopping.
pub(super) async fn aside<T: Send + 'static>(
    reads: &LongReads,
    place: Option<OwnedSemaphorePermit>,
    work: impl Future<Output = T> + Send + 'static,
) -> ApiResult<T> {
    let Some(_place) = place else {
        let fail = ApiError::because(Code::Shedding, "too many searches and lists are waiting");
        return Err(fail.retry_after_ms(1_000));
    };
    let stopping = || ApiError::because(Code::NoLeader, "this node is stopping");
    reads.run(work).await.ok_or_else(|| stopping().retry_after_ms(500))
}

fn is_work(route: &str) -> bool {
    WORK.iter().any(|start| route.strip_prefix("/v1").unwrap_or(route).starts_with(start))
}

fn is_long(method: &Method, route: &str, query: Option<&str>) -> bool {
    let route = route.strip_prefix("/v1").unwrap_or(route);
    let reads = [Method::GET, Method::HEAD].contains(method);
    // A dry run of new rules reads the orders of a week and changes nothing.
    let tries = query.is_some_and(|query| query.contains("dry_run=true"));
    match reads {
        true => {
            !MOSTLY_BRIEF.contains(&route)
                && !SHORT.contains(&route)
                && !FOLLOWED.iter().any(|end| route.ends_with(end))
                && !apps::are_at(route)
        }
        false => tries && route.starts_with("/admin/"),
    }
}

/// Makes a streamed response body, such as that of a long list, be produced on the threads for long
/// reads too.
fn made_aside(reads: &LongReads, response: Response) -> Response {
    if response.body().size_hint().exact().is_some() {
        return response;
    }
    let (parts, body) = response.into_parts();
    let (pieces, made) = mpsc::channel(1);
    reads.start(async move {
        let mut body = body.into_data_stream();
        while let Some(piece) = body.next().await {
            if pieces.send(piece).await.is_err() {
                return; // the client has disconnected
            }
        }
    });
    Response::from_parts(parts, Body::from_stream(ReceiverStream::new(made)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::Router;
    use axum::middleware::from_fn;
    use axum::routing::get;
    use http_body_util::BodyExt;
    use node_process::threads::Threads;
    use tower::ServiceExt;

    #[test]
    fn reads_that_grow_with_the_city_are_classified_as_long_running() {
        let long = |method, route, query| is_long(&method, route, query);
        for route in ["/v1/cuisines", "/v1/restaurants/{id}/menu", "/v1/admin/restaurants"] {
            assert!(long(Method::GET, route, None), "{route}");
        }
        let status = "/v1/order/{order_id}/status";
        for route in ["/ready", status, "/v1/order/{order_id}/live", "/v1/me", "/app/{*page}"] {
            assert!(!long(Method::GET, route, None), "{route}");
        }
        assert!(!long(Method::GET, "/v1/events", Some("wait_s=30")));
        assert!(!long(Method::POST, "/v1/order", None));
        assert!(long(Method::PUT, "/v1/admin/fraud/rules", Some("dry_run=true")));
        assert!(!long(Method::PUT, "/v1/admin/fraud/rules", None));
    }

    /// Test handler that answers with two thread names: the one that ran the handler, and the one
    /// that produced the rest of the body.
    fn threads() -> Response {
        let name = || std::thread::current().name().unwrap_or_default().to_owned();
        let handler = name();
        let lines = futures_util::stream::iter(0..2).map(move |line| {
            let said = if line == 0 { handler.clone() } else { name() };
            Ok::<_, std::io::Error>(said + "\n")
        });
        Body::from_stream(lines).into_response()
    }

    #[tokio::test]
    async fn list_is_answered_on_the_separate_threads_for_long_running_reads() {
        let own = Threads::of_long_reads().unwrap();
        let reads = LongReads::on(&own);
        let limits = reads.clone();
        let choose = move |request: Request, next: Next| {
            let (reads, path) = (reads.clone(), request.uri().path().to_owned());
            async move { run(&reads, None, Some(&path), request, next).await }
        };
        let router = Router::new()
            .route("/v1/orders", get(|| async { threads() }))
            .route("/v1/delivery/me/earnings", get(|| async { threads() }))
            .route("/v1/me", get(|| async { threads() }))
            .layer(from_fn(choose));
        let asked = async |path: &str| {
            let request = axum::http::Request::get(path).body(Body::empty()).unwrap();
            let response = router.clone().oneshot(request).await.unwrap();
            String::from_utf8(response.into_body().collect().await.unwrap().to_bytes().to_vec())
                .unwrap()
        };
        assert_eq!(asked("/v1/orders").await, "long-reads\nlong-reads\n");
        assert!(!asked("/v1/me").await.contains("long-reads"));
        let _searches = Vec::from_iter(std::iter::from_fn(|| limits.browsing_place()));
        assert!(!asked("/v1/orders").await.contains("long-reads"), "it is refused");
        assert_eq!(asked("/v1/delivery/me/earnings").await, "long-reads\nlong-reads\n");
    }
}
