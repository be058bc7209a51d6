//! Days with special hours from an import. They replace those of the previous import. Hours that a
//! manager set stay unchanged.

use super::hours::ranges;
use crate::http::request::error::{ApiError, ApiResult};
use api::codes::Code;
use api::hours::ClosingRequest;
use domain::Command;
use domain::calendar::{DatedHours, LocalDate};
use domain::ids::{CityNumber, ClosingId, RestaurantId};
use domain::limits::DATED_HOURS;
use domain::restaurant::{DropDatedHours, HoursCommand, PutDatedHours};

/// Returns the commands that give a restaurant these imported closed days or special hours.
/// `before` are all its present ones, and `at` is the JSON pointer to the new ones in the body.
pub(crate) fn commands(
    city: CityNumber,
    restaurant_id: RestaurantId,
    closings: Vec<ClosingRequest>,
    before: &[DatedHours],
    today: Option<LocalDate>,
    at: &str,
) -> ApiResult<Vec<Command>> {
    // The id marks an imported closing, and is the same in every import.
    let id_of = |from: LocalDate| {
        let from = from.to_string();
        ClosingId::derive(city, &[&restaurant_id.0, b"imported", from.as_bytes()])
    };
    let mut wanted = Vec::with_capacity(closings.len());
    for (place, ClosingRequest { from, to, ranges: texts, reason }) in
        closings.into_iter().enumerate()
    {
        let at = format!("{at}/{place}");
        let (id, to) = (id_of(from), to.unwrap_or(from));
        let ranges = ranges(&format!("{at}/ranges"), &texts)?;
        // Past days are skipped, since the same file may be imported again next year.
        if today.is_some_and(|today| from <= to && to < today) {
            continue;
        }
        let wish =
            PutDatedHours { restaurant_id, dated: DatedHours { id, from, to, ranges, reason } };
        if let Some(why) = wish.problem(today) {
            return Err(ApiError::from(why).under(&at));
        }
        wanted.push(wish);
    }
    let imported = |dated: &&DatedHours| dated.id == id_of(dated.from);
    let others = before.len() - before.iter().filter(imported).count();
    if others + wanted.len() > DATED_HOURS {
        let rule = format!(
            "cannot have more than {DATED_HOURS} days with special opening hours, including \
            existing ones"
        );
        return Err(ApiError::field(Code::FieldInvalid, at, rule));
    }
    let is_wanted = |id: ClosingId| wanted.iter().any(|wish| wish.dated.id == id);
    let gone = before.iter().filter(imported).filter(|dated| !is_wanted(dated.id));
    let drop = |dated: &DatedHours| {
        HoursCommand::DropDated(DropDatedHours { restaurant_id, closing_id: dated.id })
    };
    let mut commands: Vec<_> = gone.map(drop).map(Command::Hours).collect();
    let new = wanted.into_iter().filter(|wish| !before.contains(&wish.dated));
    commands.extend(new.map(HoursCommand::PutDated).map(Command::Hours));
    Ok(commands)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CITY: CityNumber = CityNumber(1);
    const KITCHEN: RestaurantId = RestaurantId([1; 16]);

    fn day(text: &str) -> LocalDate {
        text.parse().unwrap()
    }

    fn closing(from: &str, to: Option<&str>) -> ClosingRequest {
        ClosingRequest { from: day(from), to: to.map(day), ranges: Vec::new(), reason: None }
    }

    /// Imports a restaurant's closed days and special hours on top of `before`. Returns the number
    /// of changes and the resulting list.
    fn import(before: &[DatedHours], closings: Vec<ClosingRequest>) -> (usize, Vec<DatedHours>) {
        let today = Some(day("2026-03-01"));
        let commands = commands(CITY, KITCHEN, closings, before, today, "").unwrap();
        let (changes, mut after) = (commands.len(), before.to_vec());
        for command in &commands {
            if let Command::Hours(HoursCommand::PutDated(wish)) = command {
                after.push(wish.dated.clone());
            } else if let Command::Hours(HoursCommand::DropDated(wish)) = command {
                after.retain(|dated| dated.id != wish.closing_id);
            } else {
                panic!("{command:?}");
            }
        }
        (changes, after)
    }

    #[test]
    fn import_of_closed_days_replaces_only_those_of_earlier_imports() {
        let own = DatedHours {
            id: ClosingId([9; 16]),
            from: day("2026-08-01"),
            to: day("2026-08-20"),
            ranges: Vec::new(),
            reason: Some("holidays".to_owned()),
        };
        let christmas = || vec![closing("2026-12-25", None), closing("2026-01-01", None)];
        let (changes, after) = import(std::slice::from_ref(&own), christmas());
        assert_eq!((changes, after.len()), (1, 2), "new year is over");
        assert_eq!(import(&after, christmas()).0, 0, "the same again changes nothing");
        let (changes, left) = import(&after, Vec::new());
        assert_eq!((changes, left), (1, vec![own]));
    }

    #[test]
    fn invalid_imported_closed_days_are_rejected_with_their_json_pointer() {
        let refused = |closing: ClosingRequest| {
            let fail = commands(CITY, KITCHEN, vec![closing], &[], None, "/closings").err()?;
            fail.problem("/", "").errors.first().map(|error| error.pointer.clone())
        };
        assert_eq!(refused(closing("2026-12-25", None)), None);
        let reversed = closing("2026-12-25", Some("2026-12-24"));
        assert_eq!(refused(reversed), Some("/closings/0/to".to_owned()));
        let ranges = vec!["noon".to_owned()];
        let unreadable = ClosingRequest { ranges, ..closing("2026-12-25", None) };
        assert_eq!(refused(unreadable), Some("/closings/0/ranges/0".to_owned()));
    }
}
