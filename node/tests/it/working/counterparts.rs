//! Reads a courier's calendar with Python's icalendar.

use super::{ZONE, every_day, today};
use crate::few_couriers::town::Town;
use crate::people::KITCHEN;
use crate::shops::counterparts::run;
use api::codes::Code;
use serde_json::json;

/// Lists the local times of the events after the first day, and the number of different ids.
const ICALENDAR: &str = "
import icalendar, json, sys, zoneinfo
calendar, zone = icalendar.Calendar.from_ical(sys.argv[1]), zoneinfo.ZoneInfo(sys.argv[2])
assert not any(part.errors for part in calendar.walk())
assert len({it.uid for it in calendar.events}) == len(calendar.events)
local = lambda at: at.astimezone(zone).strftime('%F %R')
print(json.dumps([[local(it.start), local(it.end)] for it in calendar.events]))
";

#[test]
fn icalendar_reads_the_rota_with_days_off_and_summer_time() {
    let Some(python) = test_needs::python_program("icalendar", "python") else { return };
    Town::play(async |town| {
        let mut days = (1..).filter_map(|days| today().plus_days(days));
        let first = days.find(|day| day.to_string().ends_with("-03-10")).unwrap();
        let day = |days| first.plus_days(days).unwrap();
        town.wait_for(first, 12).await;
        let courier = town.courier("car", KITCHEN).await;
        let own = town.by(&courier.person);
        let days_off = json!([{"from": day(2), "to": day(3)}, {"from": day(30), "to": day(30)}]);
        let rota = json!({"week": every_day("19:00-01:30"), "days_off": days_off});
        own.put("/v1/delivery/me/rota", rota).await.ok(200);
        town.step(3_600).await;
        let rota = own.get("/v1/delivery/me/rota").await.ok(200);
        let (path, phone) = (rota["calendar_path"].as_str().unwrap(), town.city.at(1));
        let text = phone.get(path).await.text();
        let shifts = (0..56).filter(|days| ![2, 3, 30].contains(days));
        let shifts =
            shifts.map(|it| [format!("{} 19:00", day(it)), format!("{} 01:30", day(it + 1))]);
        let running = ["12:00", "13:00"].map(|time| format!("{first} {time}"));
        let expected = Vec::from_iter([running].into_iter().chain(shifts));
        assert_eq!(run(&python, ICALENDAR, &[&text, ZONE]).await, json!(expected));

        let wrong = path.replace(".ics", "0.ics");
        assert_eq!(phone.get(&wrong).await.code(), Code::CourierUnknown);
        own.post("/v1/logout/all", json!({})).await;
        assert_eq!(phone.get(path).await.code(), Code::CourierUnknown);
    });
}
