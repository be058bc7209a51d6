//! Gives each served node a network namespace of its own. The namespaces have no route to this
//! machine, and end with their processes. Tunnels connect their loopback with that of the test.

use super::process::ServedNode;
use rustix::thread::{LinkNameSpaceType, move_into_link_name_space};
use std::io::{BufRead, BufReader};
use std::os::fd::AsFd;
use std::process::{Child, Command, Stdio};

/// Ports of every node in its namespace.
pub(super) const USUAL_PORTS: [&str; 4] = ["--port", "8080", "--raft-port", "9080"];

pub(super) struct TestNetwork {
    /// Processes that hold the namespaces and tunnels. The first one has the switch.
    holders: Vec<Child>,
}

impl TestNetwork {
    /// Creates the switch. Skips the test if this user cannot.
    pub(super) fn start() -> Option<Self> {
        for program in ["ip", "nsenter", "unshare", "python3"] {
            test_needs::program(program)?;
        }
        if !Command::new("unshare").args(["--net", "true"]).status().unwrap().success() {
            test_needs::skip("network namespaces need root");
            return None;
        }
        let mut network = Self { holders: Vec::new() };
        let switch = network.tunnel(true, &[]);
        ip(switch, "link add br0 up type bridge");
        Some(network)
    }

    /// Adds a machine at 10.77.0.`number`, which also reaches the test's `port` on its loopback.
    pub(super) fn machine(&mut self, number: u8, port: &str) -> ServedNode {
        let mut node = ServedNode::new();
        let (home, http) = (node.home.path().display().to_string(), node.ports[0]);
        self.tunnel(false, &[format!("{http}={home}/in"), format!("{home}/out={port}")]);
        let own = self.tunnel(true, &[format!("{home}/in=8080"), format!("{port}={home}/out")]);
        let switch = self.holders[0].id();
        ip(switch, &format!("link add v{number} type veth peer name eth0 netns {own}"));
        ip(switch, &format!("link set v{number} master br0 up"));
        ip(own, &format!("addr add 10.77.0.{number}/24 dev eth0"));
        ip(own, "link set eth0 up");
        node.prefix = vec!["nsenter".to_owned(), namespace(own)];
        node
    }

    /// Moves this thread, and all that it starts from now on, into the switch's namespace. The
    /// loopback there also gets these addresses.
    pub(super) fn enter(&self, addresses: &[&str]) {
        let switch = self.holders[0].id();
        for address in addresses {
            ip(switch, &format!("addr add {address}/32 dev lo"));
        }
        let link = std::fs::File::open(format!("/proc/{switch}/ns/net")).unwrap();
        move_into_link_name_space(link.as_fd(), Some(LinkNameSpaceType::Network)).unwrap();
    }

    /// Starts tunnels, in a new namespace if they are `apart`. Returns the id of their process.
    fn tunnel(&mut self, apart: bool, pairs: &[String]) -> u32 {
        let mut command = Command::new(if apart { "unshare" } else { "env" });
        if apart {
            command.args(["--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh"]);
        }
        command.args(["python3", "-c", include_str!("tunnel.py")]).args(pairs);
        self.holders.push(command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap());
        let holder = self.holders.last_mut().unwrap();
        let said = BufReader::new(holder.stdout.take().unwrap()).lines().next();
        assert_eq!(said.unwrap().unwrap(), "open");
        holder.id()
    }
}

impl Drop for TestNetwork {
    fn drop(&mut self) {
        for holder in &mut self.holders {
            let _ = holder.kill().and_then(|()| holder.wait());
        }
    }
}

fn namespace(pid: u32) -> String {
    format!("--net=/proc/{pid}/ns/net")
}

fn ip(pid: u32, words: &str) {
    let ran = Command::new("nsenter").arg(namespace(pid)).arg("ip").args(words.split(' ')).status();
    assert!(ran.unwrap().success(), "ip {words}");
}
