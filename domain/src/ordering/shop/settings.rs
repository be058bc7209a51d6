//! Choices of a restaurant: who delivers, whether it is listed, and the address of its page.

use crate::account::StaffRole;
use crate::authority::require_staff;
use crate::entry::{Actor, Stamp};
use crate::event::Event;
use crate::field;
use crate::ids::RestaurantId;
use crate::limits::PAGE_SLUGS;
use crate::outcome::{Changes, Outcome, Stop, Write};
use crate::rejection::Rejection;
use crate::restaurant::Restaurant;
use crate::sealed::Digest;
use crate::time::MINUTE_MS;
use crate::view::View;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::sync::Arc;

/// Party that delivers a restaurant's orders.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DeliveredBy {
    #[default]
    City,
    Restaurant,
    /// The restaurant delivers, and may pass single orders to the city.
    Both,
}

/// Choices of a restaurant about its own business.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShopSettings {
    pub delivered_by: DeliveredBy,
    /// Time that its own deliveries take from the kitchen to a door.
    pub ride_minutes: u16,
    /// True if lists, search and sitemap leave it out.
    pub hidden: bool,
    /// True if guests get text messages.
    pub sms: bool,
    /// Slugs of its page. The last is the present one, and the others redirect.
    pub slugs: Vec<String>,
}

impl Default for ShopSettings {
    // Restaurants with these values store none, so they must never change.
    fn default() -> Self {
        Self {
            delivered_by: DeliveredBy::City,
            ride_minutes: 20,
            hidden: false,
            sms: true,
            slugs: Vec::new(),
        }
    }
}

/// A slug and the restaurant that has it for ever.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageSlug {
    pub key: Digest,
    pub restaurant_id: RestaurantId,
}

impl PageSlug {
    /// Computes the key under which a slug is stored.
    pub fn key_of(slug: &str) -> Digest {
        Digest(Sha256::digest(slug.to_ascii_lowercase()).into())
    }
}

/// Changes the given fields of [`ShopSettings`]. Allowed for managers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetShopSettings {
    pub restaurant_id: RestaurantId,
    pub delivered_by: Option<DeliveredBy>,
    pub ride_minutes: Option<u16>,
    pub hidden: Option<bool>,
    pub sms: Option<bool>,
    pub slug: Option<String>,
}

impl Restaurant {
    /// Time of the restaurant's own ride to a door. `None` if the city delivers.
    pub fn own_ride_ms(&self) -> Option<i64> {
        (self.shop.delivered_by != DeliveredBy::City)
            .then(|| i64::from(self.shop.ride_minutes) * MINUTE_MS)
    }

    /// Planned time from the kitchen to a door at this distance, whoever delivers.
    pub fn way_ms(&self, distance_m: u32) -> i64 {
        self.own_ride_ms().unwrap_or_else(|| crate::order::travel_ms(distance_m))
    }

    /// True if lists and search show the restaurant.
    pub fn is_listed(&self) -> bool {
        self.may_sell() && !self.shop.hidden
    }
}

pub(super) fn set_settings(
    city: &impl View,
    stamp: &Stamp,
    actor: &Actor,
    command: SetShopSettings,
) -> Result<Outcome, Stop> {
    let SetShopSettings { restaurant_id, delivered_by, ride_minutes, hidden, sms, slug } = command;
    require_staff(city, actor, restaurant_id, StaffRole::Manager)?;
    let before = city.restaurant(restaurant_id)?.ok_or(Rejection::RestaurantUnknown)?;
    let mut shop = ShopSettings {
        delivered_by: delivered_by.unwrap_or(before.shop.delivered_by),
        ride_minutes: ride_minutes.unwrap_or(before.shop.ride_minutes),
        hidden: hidden.unwrap_or(before.shop.hidden),
        sms: sms.unwrap_or(before.shop.sms),
        slugs: before.shop.slugs.clone(),
    };
    field::number("/ride_minutes", shop.ride_minutes.into(), 1..=120)?;
    let mut changes = Changes::new(stamp);
    if let Some(slug) = slug {
        let key = check_slug(city, &before, &slug)?;
        shop.slugs.retain(|old| *old != slug);
        shop.slugs.push(slug);
        changes.write(Write::PageSlug(Arc::new(PageSlug { key, restaurant_id })));
    }
    if shop == before.shop {
        return Ok(Outcome::unchanged(before.revision));
    }
    changes.write(Write::Restaurant(Arc::new(Restaurant {
        shop,
        revision: stamp.index,
        ..Arc::unwrap_or_clone(before)
    })));
    changes.event(Event::RestaurantPut { restaurant_id });
    Ok(changes.yes())
}

fn check_slug(city: &impl View, restaurant: &Restaurant, slug: &str) -> Result<Digest, Stop> {
    if !restaurant.approved {
        return Err(Rejection::NotApproved.into());
    }
    let is_word = |it: &str| {
        !it.is_empty() && it.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit())
    };
    let key = PageSlug::key_of(slug);
    let rule = match city.page_slug(key)? {
        _ if !(3..=40).contains(&slug.len()) || !slug.split('-').all(is_word) => {
            "3 to 40 small letters, digits and hyphens, such as casa-lola"
        }
        Some(taken) if taken.restaurant_id != restaurant.id => "one that no other restaurant has",
        None if restaurant.shop.slugs.len() >= PAGE_SLUGS => "one of the 10 that you have used",
        Some(_) | None => return Ok(key),
    };
    Err(field::invalid("/slug", rule).into())
}
