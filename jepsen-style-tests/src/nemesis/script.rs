//! Creates the script of a run from its seed: all faults in order.

use super::abilities::Abilities;
use super::fault::{
    CityFault, Clock, CutMode, Damage, Disk, Fault, FaultTarget, GatewayFault, Packets, Store,
};
use super::kind::FaultKind;
use super::links::CutLinks;
use crate::cities::{FIRST, SECOND};
use crate::random::Random;
use std::time::Duration;

/// One step: all its faults begin, last for a while and end, followed by a pause without faults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultStep {
    /// Faults in the order in which they begin. They end in reverse order. Empty for a step without
    /// faults.
    pub faults: Vec<Fault>,
    /// Duration of the faults.
    pub hold: Duration,
    /// Pause after the faults.
    pub rest: Duration,
}

/// Duration of a network partition, and of the recovery after it.
const CUT: Duration = Duration::from_secs(5);
/// Time in milliseconds for which a process is paused. It is much longer than a leader's lease.
const PAUSE_MS: (usize, usize) = (1_500, 5_000);
/// Downtime of a killed process in milliseconds.
const DEAD_MS: (usize, usize) = (500, 4_000);
/// Duration of faults of disk, clock or network in milliseconds.
const SICK_MS: (usize, usize) = (4_000, 9_000);
/// Pause between two faults in milliseconds.
const REST_MS: (usize, usize) = (2_000, 5_000);
/// Range in milliseconds of the time between two switches of a repeating on-off fault. The longest
/// times exceed the duration of an election and the interval of heartbeats.
const STROBE_MS: (usize, usize) = (150, 900);
/// Round trips between regions in milliseconds.
pub(crate) const ROUND_TRIPS_MS: [u64; 3] = [20, 70, 150];
/// Duration of the loss of a city or region in milliseconds. Calls to it time out meanwhile.
const LOST_MS: (usize, usize) = (7_000, 12_000);
/// Clock jump in seconds.
const JUMP_S: i64 = 3_600;
/// Maximum number of steps in any run.
const STEPS: usize = 10_000;
/// Number of steps that suffices for every variant of a kind of fault to occur.
const TURNS: usize = 60;
/// Minimum and maximum number of kinds of faults in a run that mixes them (a swarm).
const SWARM: (usize, usize) = (2, 4);
/// In a run with mixed kinds of faults (a swarm), one step in this many has no faults.
const QUIET: usize = 4;

/// Creates the steps of a run with this length. Faults that the run does not support are left out.
/// If `only` is given, all faults without this word in their description are left out, too.
pub fn script(
    kind: FaultKind,
    only: Option<&str>,
    random: &mut Random,
    length: Duration,
    abilities: &Abilities,
) -> Vec<FaultStep> {
    if kind == FaultKind::Partition {
        return partitions(None, random, length);
    }
    let swarm = if kind == FaultKind::Swarm { swarm(random, abilities) } else { Vec::new() };
    let fits = |fault: &Fault| abilities.fault(fault).is_ok() && fault.is_meant(only);
    // Short runs with different seeds begin with different faults.
    let (mut turn, mut first) = (random.below(TURNS), true);
    let step = |random: &mut Random| {
        let mut tries = 0;
        loop {
            turn += 1;
            tries += 1;
            let step = match kind {
                FaultKind::Swarm => swarm_step(&swarm, turn, first, random),
                FaultKind::None
                | FaultKind::Partition
                | FaultKind::Kill
                | FaultKind::Pause
                | FaultKind::Power
                | FaultKind::Packets
                | FaultKind::Clock
                | FaultKind::Disk
                | FaultKind::Corruption
                | FaultKind::Membership
                | FaultKind::Restart
                | FaultKind::Gateway
                | FaultKind::Cpu
                | FaultKind::CityDown
                | FaultKind::CityCut
                | FaultKind::DirectoryRestart
                | FaultKind::Distance
                | FaultKind::RegionLoss => single(kind, turn, random),
            };
            // Give up after all turns. If no fault of the kind is supported, the first one then
            // fails with an error.
            if step.faults.iter().all(fits) || tries == TURNS {
                first = false;
                return step;
            }
        }
    };
    fill(length, random, step)
}

/// Creates steps that go through the 35 patterns of cut links in random order, for five seconds
/// each, before any is repeated. Patterns that differ only by swapping the followers count as one.
/// `class` limits the patterns to one symmetry class.
pub fn partitions(class: Option<u8>, random: &mut Random, length: Duration) -> Vec<FaultStep> {
    let wanted = |cuts: &CutLinks| {
        *cuts != CutLinks::NONE && class.is_none_or(|class| cuts.class() == class)
    };
    let states: Vec<_> = CutLinks::positions().into_iter().filter(wanted).collect();
    let mut left: Vec<CutLinks> = Vec::new();
    fill(length, random, |random| {
        if left.is_empty() {
            left.clone_from(&states);
            random.shuffle(&mut left);
        }
        let cuts = left.pop().unwrap_or(CutLinks::NONE);
        let cuts = if random.below(2) == 0 { cuts } else { cuts.with_followers_swapped() };
        // Rejected packets are less common and easier to handle than dropped ones.
        let manner = if random.below(4) == 0 { CutMode::Loud } else { CutMode::Silent };
        FaultStep { faults: vec![Fault::Cut(cuts, manner)], hold: CUT, rest: CUT }
    })
}

fn fill(
    length: Duration,
    random: &mut Random,
    mut step: impl FnMut(&mut Random) -> FaultStep,
) -> Vec<FaultStep> {
    let mut steps = Vec::new();
    let mut taken = Duration::ZERO;
    while steps.len() < STEPS {
        let step = step(random);
        taken += step.hold + step.rest;
        // Keep at least one step, even if the run is too short for it. Otherwise nothing is tested.
        if taken > length && !steps.is_empty() {
            break;
        }
        steps.push(step);
    }
    steps
}

fn between(bounds: (usize, usize), random: &mut Random) -> Duration {
    let ms = bounds.0 + random.below(bounds.1 - bounds.0);
    Duration::from_millis(ms as u64)
}

/// Creates a step of the fault script with one kind of fault. `turn` selects the variant in
/// rotation, so that a run covers as many variants as possible.
fn single(kind: FaultKind, turn: usize, random: &mut Random) -> FaultStep {
    let rest = between(REST_MS, random);
    let city = [FIRST, SECOND][turn % 2];
    let distance = Fault::Distance(ROUND_TRIPS_MS[turn % ROUND_TRIPS_MS.len()]);
    let (faults, hold) = match kind {
        FaultKind::None => (Vec::new(), between(REST_MS, random)),
        FaultKind::Partition | FaultKind::Swarm => partition_now(random),
        FaultKind::Kill => (vec![Fault::Kill(victim(turn, random))], between(DEAD_MS, random)),
        FaultKind::Pause => pause(turn, random),
        FaultKind::Power => {
            (vec![Fault::PowerLoss(victim(turn, random))], between(DEAD_MS, random))
        }
        FaultKind::Packets => (vec![packets(turn, random)], between(SICK_MS, random)),
        FaultKind::Clock => (vec![clock(turn, random)], between(SICK_MS, random)),
        FaultKind::Disk => (vec![disk(turn, random)], between(SICK_MS, random)),
        FaultKind::Corruption => (vec![corruption(turn, random)], between(DEAD_MS, random)),
        FaultKind::Membership => (vec![membership(turn, random)], between(DEAD_MS, random)),
        FaultKind::Restart => (vec![Fault::RollingRestart], Duration::ZERO),
        FaultKind::Gateway => (vec![Fault::Gateway(gateway(turn))], between(SICK_MS, random)),
        FaultKind::Cpu => (vec![Fault::Starve(one(random), 10)], between(SICK_MS, random)),
        FaultKind::CityDown => {
            (vec![Fault::Cities(CityFault::Down(city))], between(LOST_MS, random))
        }
        FaultKind::CityCut => (vec![Fault::Cities(CityFault::Cut(city))], between(LOST_MS, random)),
        FaultKind::DirectoryRestart => {
            (vec![Fault::Cities(CityFault::DirectoryRestart)], between(DEAD_MS, random))
        }
        FaultKind::Distance => (vec![distance], between(SICK_MS, random)),
        FaultKind::RegionLoss => {
            let who = [FaultTarget::Leader, FaultTarget::Follower(random.below(2))][turn % 2];
            (vec![distance, Fault::RegionLoss(who)], between(LOST_MS, random))
        }
    };
    FaultStep { faults, hold, rest }
}

fn partition_now(random: &mut Random) -> (Vec<Fault>, Duration) {
    let states = CutLinks::positions();
    // The first state cuts no link.
    let cuts = states[1 + random.below(states.len() - 1)];
    (vec![Fault::Cut(cuts, CutMode::Silent)], CUT)
}

/// Selects one random node.
fn one(random: &mut Random) -> FaultTarget {
    match random.below(3) {
        0 => FaultTarget::Leader,
        n => FaultTarget::Follower(n - 1),
    }
}

/// Selects the target of a fault in rotation, by `turn`: the leader, a follower, two nodes or all
/// nodes.
fn victim(turn: usize, random: &mut Random) -> FaultTarget {
    match turn % 4 {
        1 => FaultTarget::Leader,
        2 => FaultTarget::Follower(random.below(2)),
        3 => FaultTarget::Two(random.below(2)),
        _ => FaultTarget::All,
    }
}

fn pause(turn: usize, random: &mut Random) -> (Vec<Fault>, Duration) {
    let hold = between(PAUSE_MS, random);
    let fault = match turn % 4 {
        1 => Fault::Pause(FaultTarget::Leader),
        2 => Fault::Strobe(one(random), between(STROBE_MS, random)),
        3 => Fault::Pause(FaultTarget::Follower(random.below(2))),
        _ => Fault::Pause(FaultTarget::Two(random.below(2))),
    };
    (vec![fault], hold)
}

fn packets(turn: usize, random: &mut Random) -> Fault {
    let who = if random.below(2) == 0 { one(random) } else { FaultTarget::All };
    let percent = 5 + u8::try_from(random.below(20)).unwrap_or(0);
    Fault::Packets(
        who,
        match turn % 5 {
            1 => Packets::Delay { delay_ms: 20 + random.below(80) as u64, jitter_ms: 40 },
            2 => Packets::Rate { kbit_s: 400 },
            3 => Packets::Loss { percent },
            4 => Packets::Reorder { percent },
            _ => Packets::Duplicate { percent },
        },
    )
}

fn clock(turn: usize, random: &mut Random) -> Fault {
    let who = if random.below(4) == 0 { FaultTarget::Followers } else { one(random) };
    let by_s = if random.below(2) == 0 { JUMP_S } else { -JUMP_S };
    let every_ms = 100 + random.below(400) as u64;
    Fault::Clock(
        who,
        match turn % 3 {
            1 => Clock::Step { by_s },
            2 => Clock::Strobe { by_s, every_ms },
            _ => Clock::Drift { thousandths: 2_000 },
        },
    )
}

fn disk(turn: usize, random: &mut Random) -> Fault {
    Fault::Disk(
        one(random),
        match turn % 4 {
            1 => Disk::Full,
            2 => Disk::Broken,
            3 => Disk::Slow { delay_ms: 50 + random.below(250) as u64 },
            _ => Disk::Torn,
        },
    )
}

fn corruption(turn: usize, random: &mut Random) -> Fault {
    let store = [Store::Wal, Store::Table, Store::Manifest, Store::Snapshot][turn % 4];
    let damage = [Damage::Flip, Damage::Truncate, Damage::RollBack][random.below(3)];
    Fault::Corrupt(one(random), store, damage)
}

fn membership(turn: usize, random: &mut Random) -> Fault {
    match turn % 3 {
        1 => Fault::Wipe(one(random)),
        2 => Fault::Join,
        _ => Fault::Remove(one(random)),
    }
}

fn gateway(turn: usize) -> GatewayFault {
    match turn % 6 {
        1 => GatewayFault::AnswersLost,
        2 => GatewayFault::Duplicates,
        3 => GatewayFault::Reordered,
        4 => GatewayFault::Errors,
        5 => GatewayFault::Down,
        _ => GatewayFault::Killed,
    }
}

/// Selects two to four kinds of faults for a run that mixes them (a swarm).
fn swarm(random: &mut Random, abilities: &Abilities) -> Vec<FaultKind> {
    let fits = |kind: &FaultKind| kind.swarms() && abilities.kind(*kind).is_ok();
    let mut kinds: Vec<_> = FaultKind::ALL.iter().copied().filter(fits).collect();
    random.shuffle(&mut kinds);
    kinds.truncate(SWARM.0 + random.below(SWARM.1 - SWARM.0 + 1));
    kinds
}

/// Creates a step with one or two concurrent faults, for a run that mixes kinds of faults (a
/// swarm).
fn swarm_step(kinds: &[FaultKind], turn: usize, first: bool, random: &mut Random) -> FaultStep {
    let rest = between(REST_MS, random);
    // A short run has only one step, which must contain a fault.
    if kinds.is_empty() || (!first && random.below(QUIET) == 0) {
        return FaultStep { faults: Vec::new(), hold: between(REST_MS, random), rest };
    }
    let one = random.below(kinds.len());
    let mut step = single(kinds[one], turn, random);
    let other = random.below(kinds.len());
    // A node that is down gives no evidence of a second fault. Only faults of links and gateway can
    // be combined with others.
    let beside = |kind: FaultKind| matches!(kind, FaultKind::Partition | FaultKind::Gateway);
    let pair = [kinds[one], kinds[other]];
    // A rolling restart waits until each node is ready, which cut links can prevent.
    let is_stuck = pair.contains(&FaultKind::Restart) && pair.contains(&FaultKind::Partition);
    if other != one && pair.into_iter().any(beside) && !is_stuck {
        let also = single(kinds[other], turn, random);
        step.faults.extend(also.faults);
        step.hold = step.hold.max(also.hold);
    }
    FaultStep { rest, ..step }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::ClusterSetup;
    use crate::transport::TransportKind;
    use std::collections::BTreeSet;

    const HOUR: Duration = Duration::from_secs(3_600);

    fn steps(kind: FaultKind, seed: u64, length: Duration) -> Vec<FaultStep> {
        let setup = ClusterSetup {
            transport: TransportKind::Proxy,
            volume_mb: Some(1),
            preload: true,
            neighbour: true,
            gateway_port: Some(1),
            ..ClusterSetup::default()
        };
        script(kind, None, &mut Random::new(seed), length, &Abilities::of(&setup))
    }

    #[test]
    fn filter_word_limits_a_script_to_faults_whose_description_contains_it() {
        let abilities =
            Abilities::of(&ClusterSetup { gateway_port: Some(1), ..ClusterSetup::default() });
        let wanted = |kind, word| {
            script(kind, Some(word), &mut Random::new(9), Duration::from_secs(100), &abilities)
        };
        for step in wanted(FaultKind::Corruption, "wal") {
            assert!(matches!(step.faults[..], [Fault::Corrupt(_, Store::Wal, _)]), "{step:?}");
        }
        for step in wanted(FaultKind::Gateway, "AnswersLost") {
            assert_eq!(step.faults, [Fault::Gateway(GatewayFault::AnswersLost)]);
        }
    }

    #[test]
    fn every_fault_in_a_script_has_a_known_name() {
        let all = FaultKind::ALL.iter().flat_map(|kind| steps(*kind, 5, HOUR));
        let names: BTreeSet<_> =
            all.flat_map(|step| step.faults).map(|fault| fault.name()).collect();
        let known = BTreeSet::from(Fault::NAMES);
        // Faults that proxies do not support are missing here.
        assert!(names.is_subset(&known) && known.len() - names.len() <= 3, "{names:?}");
    }

    #[test]
    fn same_seed_gives_the_same_script() {
        for kind in FaultKind::ALL {
            assert_eq!(steps(*kind, 7, HOUR), steps(*kind, 7, HOUR), "{}", kind.name());
        }
        assert_ne!(steps(FaultKind::Swarm, 7, HOUR), steps(FaultKind::Swarm, 8, HOUR));
    }

    #[test]
    fn fault_script_fits_into_the_duration_of_the_run_and_has_at_least_one_step() {
        for kind in FaultKind::ALL {
            let long = steps(*kind, 3, HOUR);
            let taken: Duration = long.iter().map(|step| step.hold + step.rest).sum();
            assert!(taken <= HOUR && taken > HOUR / 2, "{}: {taken:?}", kind.name());
            assert_eq!(steps(*kind, 3, Duration::ZERO).len(), 1, "{}", kind.name());
        }
    }

    #[test]
    fn partitions_use_every_pattern_of_cut_links_before_repeating_one() {
        let walk = steps(FaultKind::Partition, 5, Duration::from_secs(350));
        let positions: BTreeSet<_> = walk
            .iter()
            .map(|step| match step.faults[..] {
                [Fault::Cut(cuts, _)] => cuts.min(cuts.with_followers_swapped()),
                _ => panic!("{step:?}"),
            })
            .collect();
        assert_eq!((walk.len(), positions.len()), (35, 35), "all but the one that cuts nothing");
    }

    #[test]
    fn unsupported_faults_are_left_out() {
        for step in steps(FaultKind::Packets, 2, HOUR) {
            let [Fault::Packets(_, packets)] = step.faults[..] else { panic!("{step:?}") };
            assert!(TransportKind::Proxy.carries(packets).is_ok(), "{packets:?}");
        }
    }

    #[test]
    fn partitions_can_be_limited_to_one_symmetry_class_of_cut_links() {
        let walk = partitions(Some(5), &mut Random::new(1), Duration::from_secs(60));
        assert_eq!(walk.len(), 6);
        for step in &walk {
            assert!(matches!(step.faults[..], [Fault::Cut(cuts, _)] if cuts.class() == 5));
        }
    }

    #[test]
    fn rolling_restart_is_never_combined_with_cut_links() {
        let all = (0..40).flat_map(|seed| steps(FaultKind::Swarm, seed, HOUR));
        let restarts = all.filter(|step| step.faults.contains(&Fault::RollingRestart));
        let names: BTreeSet<_> =
            restarts.flat_map(|step| step.faults).map(|it| it.name()).collect();
        assert_eq!(names, BTreeSet::from(["gateway", "restart"]));
    }

    #[test]
    fn run_with_mixed_faults_has_steps_without_faults_and_at_most_two_at_once() {
        let steps = steps(FaultKind::Swarm, 11, HOUR);
        let quiet = steps.iter().filter(|step| step.faults.is_empty()).count();
        assert!((steps.len() / 8..steps.len() / 2).contains(&quiet), "{quiet} of {}", steps.len());
        assert!(steps.iter().all(|step| step.faults.len() <= 2));
    }
}
