//! Measures the time until entries of the raft log are durable, on the disk that contains `TMPDIR`.
//! Each order waits for this on a majority of the nodes.

#![allow(clippy::unwrap_used)] // a benchmark, not the product

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use storage::{LogDb, Settings};
use tokio::runtime::Runtime;
use tokio::sync::oneshot;

/// Bytes of an entry, as for an order.
const ENTRY: usize = 700;

async fn append(log: &LogDb, first: u64, count: u64) {
    let entries = (first..first + count).map(|index| (index, vec![b'p'; ENTRY]));
    log.append(entries.collect()).await.unwrap();
    let (done, synced) = oneshot::channel();
    log.sync(Box::new(move |result| drop(done.send(result)))).unwrap();
    synced.await.unwrap().unwrap();
}

fn durable(c: &mut Criterion) {
    let (runtime, dir) = (Runtime::new().unwrap(), tempfile::tempdir().unwrap());
    let (writer, _reader) = storage::open(dir.path(), &Settings::for_tests()).unwrap();
    let (log, mut next) = (writer.log(), 0);
    let mut group = c.benchmark_group("durable");
    for count in [1, 64] {
        group.throughput(Throughput::Elements(count));
        group.bench_function(format!("{count} at once"), |bench| {
            bench.iter(|| {
                runtime.block_on(append(&log, next, count));
                next += count;
            });
        });
    }
    group.finish();
}

criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(20);
    targets = durable
}
criterion_main!(benches);
