//! Names dishes on papers in another of their languages, if the font lacks their letters.

use super::of_order::title;
use super::{LineItem, Paper};
use crate::menu::LocalizedText;
use crate::order::Order;
use crate::view::{Unreadable, View};
use crate::{Level, Rule};

impl Paper {
    /// Replaces the titles of an order's dishes and options that cannot be printed.
    pub(super) fn translate_dishes(
        &mut self,
        city: &impl View,
        order: &Order,
    ) -> Result<(), Unreadable> {
        for ordered in &order.receipt.lines {
            let before = title(ordered);
            if is_printable(&before) || !Level::of(city)?.has(Rule::ReadablePapers) {
                continue;
            }
            let Some(dish) = city.dish(order.restaurant_id, ordered.dish_id)? else { continue };
            let mut named = ordered.clone();
            translate(&mut named.title, &dish.title, &self.language);
            for id in &dish.option_group_ids {
                let Some(group) = city.option_group(order.restaurant_id, *id)? else { continue };
                for chosen in &mut named.options {
                    if let Some(option) = group.options.iter().find(|it| it.id == chosen.option_id)
                    {
                        translate(&mut chosen.title, &option.title, &self.language);
                    }
                }
            }
            let before = LineItem::Dish(before);
            for line in self.lines.iter_mut().filter(|line| line.item == before) {
                line.item = LineItem::Dish(title(&named));
            }
        }
        Ok(())
    }
}

/// Prefers the paper's language, then English. A dish that was renamed keeps the ordered title.
fn translate(ordered: &mut String, titles: &LocalizedText, language: &str) {
    if is_printable(ordered) || titles.values().all(|title| title != ordered) {
        return;
    }
    let rank = |tag: &str| [language, "en"].map(|it| it.split('-').next() != tag.split('-').next());
    let printable = titles.iter().filter(|(_, title)| is_printable(title));
    if let Some((_, title)) = printable.min_by_key(|(tag, _)| rank(tag)) {
        ordered.clone_from(title);
    }
}

/// Checks that a text has only the scripts from Latin to Arabic, Georgian, symbols and emoji.
fn is_printable(text: &str) -> bool {
    text.chars().map(u32::from).all(|code| {
        matches!(code, 0..=0x6FF | 0x10A0..=0x10FF | 0x1D00..=0x2BFF)
            || matches!(code, 0xFB00..=0xFEFF | 0x1_F000..=0x1_FAFF)
    })
}
