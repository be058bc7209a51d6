//! Checks the code that is generated from `raft.proto`. It is committed, so that building the
//! programs needs no generator.

use expect_test::expect_file;

/// `UPDATE_EXPECT=1` makes this test write the code. See "Golden bytes" in CONTRIBUTING.md.
#[test]
fn generated_code_matches_the_proto_file() {
    let folder = tempfile::tempdir().unwrap();
    tonic_prost_build::configure()
        .btree_map(".") // map entries in a fixed order, so that a value has one encoding
        .bytes(".fd.raft.v1.Command.proposal") // `Bytes`, to decode without a copy
        .bytes(".fd.raft.v1.SnapshotChunk.data")
        .bytes(".fd.raft.v1.TellRequest.datagram")
        .bytes(".fd.raft.v1.ProposeRequest.proposals")
        .out_dir(folder.path())
        .compile_fds(protox::compile(["raft.proto"], ["proto"]).unwrap())
        .unwrap();
    let generated = std::fs::read_to_string(folder.path().join("fd.raft.v1.rs")).unwrap();
    expect_file!["../../proto/fd.raft.v1.rs"].assert_eq(&generated);
}
