//! Rules of level 4 for text messages that fail, and for titles that papers cannot print.

use super::scene::{SAME, Scene, YES};
use domain::Command;
use domain::ids::NoticeId;
use domain::menu::EditMenu;
use domain::notice::*;
use domain::paper::LineItem;
use domain::script::NUMBER;

pub(super) fn tell(scene: &mut Scene<'_>) {
    titles(scene);
    mail(scene);
}

fn titles(scene: &mut Scene<'_>) {
    scene.line("open r1-hindi", YES);
    let (restaurant_id, city) = (scene.script.restaurant_id("r1-hindi"), &scene.script.city);
    let mut own = city.dishes.values().filter(|it| it.restaurant_id == restaurant_id);
    let mut dish = (**own.find(|it| it.title.values().any(|it| it == "ramen")).unwrap()).clone();
    dish.title = [("hi".into(), "दाल".into()), ("pt".into(), "Lentilhas".into())].into();
    let (dishes, category_id) = (vec![dish], city.menus[&restaurant_id].categories[0].id);
    let edit =
        EditMenu { restaurant_id, if_version: None, dishes, option_groups: vec![], category_id };
    scene.send("op", Command::EditMenu(Box::new(edit)), YES);
    scene.lines(&[
        "place o1-hindi at r1-hindi by ann-hindi cash pickup: 1 ramen",
        "accept o1-hindi by r1-hindi",
        "ready o1-hindi by r1-hindi",
        "hand_over o1-hindi by r1-hindi pin 123456",
    ]);
    let mut lines = scene.script.city.papers.values().flat_map(|paper| &paper.lines);
    assert!(lines.any(|line| line.item == LineItem::Dish("Lentilhas".into())));
}

fn mail(scene: &mut Scene<'_>) {
    let city = &scene.script.city;
    let from = city.notified.as_ref().unwrap().through;
    let to = domain::Cursor { index: from.index + 1, number: 0 };
    let earlier = city.notices.values().find(|it| it.channel == Channel::Sms).unwrap();
    let id = NoticeId::of(NUMBER, to, earlier.to, Channel::Sms);
    let sms = Notice { id, event: to, tries: 0, next_at: Some(city.at), ..(**earlier).clone() };
    let mail_id = sms.by_mail(city.at).id;
    let failed = TriedNotice { id, tries: 0, result: TryResult::ByMail { error: "STOP".into() } };
    for (from, keep, tried, expected) in [
        (from, vec![sms], vec![], YES),
        (to, vec![], vec![failed.clone()], YES),
        (to, vec![], vec![failed], SAME),
    ] {
        let record = RecordNotices { from, to, keep, tried, forget: vec![], gone: vec![] };
        scene.send("system", Command::Notice(Box::new(NoticeCommand::Record(record))), expected);
    }
    assert!(scene.script.city.notices.contains_key(&mail_id));
}
