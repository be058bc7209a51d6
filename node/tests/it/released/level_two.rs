//! Commands, fields and rules that began with level 2. Each limit is reached and then exceeded by
//! one. `level_two.txt` has the cases that scripts can express, and `logins` those of logins.

use super::logins;
use super::scene::{SAME, Scene, YES};
use domain::account::{CodePurpose, FindPeople};
use domain::city::{Operate, RestoreCommand, SearchWeights, SetTerms, TermsSection, TrimFeed};
use domain::courier::{ApproveCourier, SignUpCourier, Vehicle};
use domain::delivery::{ChoiceVerdict, ConsideredCourier, DispatchCommand};
use domain::image::{ImageHash, PutImage, Variant};
use domain::key::{KeyCommand, Scope};
use domain::level::RaiseLevel;
use domain::notice::{AlertPhone, NoticeCommand, SetAlertPhone};
use domain::payment::{DifferenceKind, RecordDifference};
use domain::restaurant::PutRestaurant;
use domain::script::digest;
use domain::sealed::Sealed;
use domain::time::HOUR_MS;
use domain::tracking::TrackingCommand;
use domain::{AccessCommand, Command, Level};
use serde_json::json;

const INVALID: &str = "FieldInvalid";
const FORBIDDEN: &str = "Forbidden";
/// Name of the order that has a trail and a list of considered couriers when the story ends.
pub(super) const TRACKED: &str = "tracked";

pub(super) fn tell(scene: &mut Scene<'_>) {
    scene.lines(&["role chief operator", "role helper support", "role reader auditor"]);
    scene.as_founder("role chief operator");
    scene.play(include_str!("level_two.txt"));
    logins::tell(scene);
    operations(scene);
    new_values(scene);
    search_weights(scene);
    profiles(scene);
    alert_phones(scene);
    offer_answers(scene);
    pictures(scene);
}

/// Closes the city as a restore does, and opens it again.
pub(super) fn restore(scene: &mut Scene<'_>) {
    scene.lines(&["signup early", "role watcher auditor", "key early-key: webhooks"]);
    scene.line("role leaver operator", YES);
    scene.as_founder("role leaver operator");
    scene.line("role early operator by leaver", YES);
    let begin = Command::Restore(RestoreCommand::Begin { kept: scene.script.city.index });
    scene.send("op", begin.clone(), FORBIDDEN);
    scene.send("system", begin, YES);
    for line in ["signup late", "export early", "webhook w by early-key", "quarantine early"] {
        scene.line(line, "CityClosed");
    }
    scene.send("anyone", logins::send_code("early", CodePurpose::LogIn, None, None), "CityClosed");
    scene.send("anyone", logins::wrong_password("early", None), YES);
    scene.send("anyone", logins::use_code("early", None, "guess"), "CodeWrong");
    scene.lines(&["login early session s token a", "rotate s from a to b", "logout s by early"]);
    scene.line("export watcher", YES);
    scene.send("system", Command::RaiseLevel(RaiseLevel { to: Level::TWO }), SAME);
    scene.send("system", Command::TrimFeed(TrimFeed { upto: scene.script.city.index - 8 }), YES);
    for (by, name, expected) in [
        ("op", "leaver", FORBIDDEN),
        ("system", "late", "AccountUnknown"),
        ("system", "leaver", YES),
        ("system", "leaver", SAME),
    ] {
        let account_id = scene.script.account_id(name);
        scene.send(by, Command::Restore(RestoreCommand::EraseAgain { account_id }), expected);
    }
    // Only a request: that of the erased operator has lapsed.
    scene.lines(&["role early operator", "role watcher support"]);
    for (by, expected) in [("system", FORBIDDEN), ("watcher", FORBIDDEN), ("op", YES), ("op", SAME)]
    {
        scene.send(by, Command::Restore(RestoreCommand::Open), expected);
    }
}

/// Sends each operation with the lowest role that allows it, and with the role below.
fn operations(scene: &mut Scene<'_>) {
    let [raft_addr, http_addr] = ["two.example:9080", "two.example:8080"].map(str::to_owned);
    for operation in [
        Operate::AddNode { id: 2, raft_addr, http_addr },
        Operate::RemoveNode { id: 2 },
        Operate::TransferLeader { to: Some(2) },
        Operate::TransferLeader { to: None },
        Operate::MakeSnapshot { id: 1 },
        Operate::RebuildSearch { id: 1 },
        Operate::HoldLevel,
        Operate::ReleaseLevel,
    ] {
        scene.send("helper", Command::Operate(operation.clone()), FORBIDDEN);
        scene.send("op", Command::Operate(operation), YES);
    }
    let payment_id = scene.script.payment_id("any");
    for operation in [Operate::ComparePayments, Operate::AskGateway { payment_id }] {
        scene.send("reader", Command::Operate(operation.clone()), FORBIDDEN);
        scene.send("helper", Command::Operate(operation), YES);
    }
    for (by, count, expected) in
        [("early", 1, FORBIDDEN), ("reader", 0, YES), ("reader", 100, YES), ("op", 101, INVALID)]
    {
        let found = vec![scene.script.account_id("early"); count];
        let find = AccessCommand::Find(FindPeople { asked: digest("early"), found });
        scene.send(by, Command::Access(Box::new(find)), expected);
    }
    for (by, expected) in [("helper", FORBIDDEN), ("op", SAME)] {
        scene.send(by, Command::RaiseLevel(RaiseLevel { to: Level::TWO }), expected);
    }
}

/// Uses the new kinds of payment differences and the new scope of API keys.
fn new_values(scene: &mut Scene<'_>) {
    for kind in [DifferenceKind::Refused, DifferenceKind::Inquiry] {
        let [gateway_ref, ours, theirs] = ["ch_78", "captured", "asked"].map(str::to_owned);
        let difference = RecordDifference { gateway_ref, payment_id: None, kind, ours, theirs };
        scene.send("system", Command::RecordDifference(difference), YES);
    }
    scene.line("open tasca auto", YES);
    for (line, expected) in [("key fleet for tasca", INVALID), ("key fleet", YES)] {
        scene.edited(line, expected, |command| {
            let Command::Access(access) = command else { panic!("{command:?}") };
            let AccessCommand::Key(KeyCommand::Make(key)) = &mut **access else { panic!("a key") };
            key.scopes.extend([Scope::Fleet]);
        });
    }
}

fn search_weights(scene: &mut Scene<'_>) {
    let terms = |weights| {
        let section = TermsSection::Search(weights);
        Command::SetTerms(Box::new(SetTerms { if_version: None, effective_from: None, section }))
    };
    let fields = ["name", "cuisine", "restaurant_name", "description", "area", "concept"];
    let fields = fields.map(|name| (format!("{name}_millionths"), 100_000_000));
    let shares = ["prefix", "joined", "one_typo", "two_typos", "rating"];
    let shares = shares.map(|name| (format!("{name}_millionths"), 1_000_000));
    for (name, most) in fields.into_iter().chain(shares).chain([("half_score_m".into(), 1_000_000)])
    {
        let zero = if name == "rating_millionths" { YES } else { INVALID };
        for (value, expected) in [(0, zero), (1, YES), (most, YES), (most + 1, INVALID)] {
            let mut weights = json!(SearchWeights::default());
            weights[&name] = json!(value);
            scene.send("op", terms(serde_json::from_value(weights).unwrap()), expected);
        }
    }
    scene.send("helper", terms(SearchWeights::default()), FORBIDDEN);
}

/// Sets, keeps and removes a restaurant's description, picture and sample hours.
fn profiles(scene: &mut Scene<'_>) {
    let public = upload(scene, "op", 1, YES);
    scene.line("photo private by op", YES);
    let private = scene.script.city.images.values().find(|image| image.private).unwrap().hash;
    let mut put = |line: &str, expected: &str, edit: &dyn Fn(&mut PutRestaurant)| {
        scene.edited(line, expected, |command| {
            if let Command::PutRestaurant(put) = command {
                edit(put);
            }
        });
    };
    for line in ["put adega", "put cantina"] {
        for (letters, expected) in [(501, INVALID), (500, YES)] {
            put(line, expected, &|it| it.profile.description = Some("é".repeat(letters)));
        }
        for (hash, expected) in [(ImageHash([9; 16]), INVALID), (private, INVALID), (public, YES)] {
            put(line, expected, &|it| it.profile.picture = Some(hash));
        }
        put(line, SAME, &|_| ());
    }
    put("put adega", YES, &|it| it.without_picture = true);
    put("put adega", YES, &|it| it.profile.description = Some(String::new()));
    for (line, expected) in [
        ("put adega from 9:00 to 17:00", SAME),
        ("put guessed from 9:00 to 17:00", YES),
        ("put guessed from 9:00 to 18:00", YES),
        ("put corrected from 9:00 to 17:00", YES),
        ("hours corrected by op: 10:00-12:00", YES),
    ] {
        put(line, expected, &|it| it.profile.sample_hours = true);
    }
}

/// Lets managers leave whose number is, or is not, the restaurant's alert phone.
fn alert_phones(scene: &mut Scene<'_>) {
    for (name, owner, leaves) in [
        ("ines", "ines", "grant ines none at ines"),
        ("joana", "the kitchen", "grant joana none at joana"),
        ("luis", "luis", "grant luis kitchen at luis"),
        ("nuno", "nuno", "erase nuno by op for letter"),
    ] {
        scene.lines(&[&format!("put {name}"), &format!("grant {name} manager at {name}")]);
        let restaurant_id = scene.script.restaurant_id(name);
        let digest = scene.script.sign_up_of(owner).login;
        let phone = Some(AlertPhone { number: Sealed(vec![1]), digest });
        let set = NoticeCommand::Phone(SetAlertPhone { restaurant_id, phone });
        scene.send("op", Command::Notice(Box::new(set)), YES);
        scene.line(leaves, YES);
    }
}

/// Lets a courier answer so many offers that the older answers count half.
fn offer_answers(scene: &mut Scene<'_>) {
    scene.lines(&["courier picky", "place unloved at tasca by early cash: 1 ramen"]);
    for _ in 0..3 {
        scene.lines(&["offer unloved to picky by op", "take unloved by picky", "unassign unloved"]);
    }
    for _ in 0..63 {
        scene.lines(&["offer unloved to picky by op", "decline unloved by picky"]);
    }
}

/// Uploads a public image of this size that the city does not have yet.
#[track_caller]
fn upload(scene: &mut Scene<'_>, by: &str, bytes: usize, expected: &str) -> ImageHash {
    let hash = ImageHash(u128::from(scene.script.city.index).to_be_bytes());
    let bytes = Sealed(vec![0; bytes]);
    let variants = vec![Variant { width: 320, extension: "jpg".to_owned(), bytes }];
    let image = PutImage { hash, private: false, closed_for: None, variants };
    scene.send(by, Command::PutImage(Box::new(image)), expected);
    hash
}

/// Uploads images as somebody who waits for approval, then as a courier, then as staff.
fn pictures(scene: &mut Scene<'_>) {
    scene.line("put waiting by rui", YES);
    let (courier_id, account_id) = (scene.script.courier_id("rui"), scene.script.account_id("rui"));
    let sign_up = SignUpCourier { courier_id, account_id, vehicle: Vehicle::Bicycle };
    scene.send("rui", Command::SignUpCourier(sign_up), YES);
    let fill = |scene: &mut Scene<'_>, count| {
        for _ in 0..count {
            upload(scene, "rui", 1, YES);
        }
        upload(scene, "rui", 1, "TooOften");
    };
    fill(scene, 40);
    scene.send("op", Command::ApproveCourier(ApproveCourier { courier_id }), YES);
    fill(scene, 400 - 40);
    scene.line("role rui auditor", YES);
    upload(scene, "rui", 1, YES);
    scene.lines(&["unrole rui", "approve waiting"]);
    upload(scene, "rui", 1, YES);
}

/// Uploads the 24 MiB that a customer may upload in a day. They are zeros in the notes of quotes,
/// which are stored compressed, unlike images.
pub(super) fn uploaded_bytes(scene: &mut Scene<'_>) {
    for number in 0..64 {
        scene.edited(&format!("quote heavy-{number} at tasca by vera: 1 tea"), YES, |command| {
            let Command::MakeQuote(quote) = command else { panic!("{command:?}") };
            let basket = &mut quote.wanted.basket;
            basket[0].note = Sealed(vec![0; 7_716]);
            basket.resize(50, basket[0].clone());
            basket[0].note.0.truncate(7_708);
            assert_eq!(command.bytes() * 64, 24 << 20);
        });
    }
    scene.line("place heavy at tasca by vera cash: 1 ramen", "TooMuch");
    scene.wait(23 * HOUR_MS);
    scene.fire_deadlines();
    upload(scene, "vera", 1, "TooMuch");
    scene.line("grant vera kitchen at tasca", YES);
    upload(scene, "vera", 1, YES);
    scene.line("grant vera none at tasca", YES);
    scene.wait(HOUR_MS);
    upload(scene, "vera", 1, YES);
}

/// Delivers the order [`TRACKED`].
pub(super) fn tracked_order(scene: &mut Scene<'_>) {
    use ChoiceVerdict::{Chosen, Dearer, Declined, NoPlace, Unfit};
    scene.lines(&["courier tiago", "place tracked at tasca by sara cash within 40: 1 ramen"]);
    let (courier_id, door_at) = (scene.script.courier_id("tiago"), scene.script.city.at);
    let candidates = [Chosen, Dearer, NoPlace, Declined, Unfit, Unfit]
        .map(|verdict| ConsideredCourier { courier_id, door_at, verdict, dearer_by_s: 30 });
    for (count, expected) in [(6, INVALID), (5, YES)] {
        scene.edited("plan tracked to tiago", expected, |command| {
            let Command::Dispatch(dispatch) = command else { panic!("{command:?}") };
            let DispatchCommand::Offer(planned) = &mut **dispatch else { panic!("an offer") };
            planned.candidates = candidates[..count].to_vec();
        });
    }
    scene.lines(&["take tracked by tiago", "arrive tracked of tiago", "ready tracked by tasca"]);
    scene.lines(&["pick_up tracked by tiago", "deliver tracked by tiago"]);
    for (bytes, expected) in [(0, INVALID), (1_025, INVALID), (1_024, YES)] {
        scene.edited("trail tracked of tiago", expected, |command| {
            let Command::Tracking(tracking) = command else { panic!("{command:?}") };
            let TrackingCommand::StoreTrail(trail) = &mut **tracking else { panic!("a trail") };
            trail.points = Sealed(vec![0; bytes]);
        });
    }
}
