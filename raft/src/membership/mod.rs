//! Members of a city: their identity, the founding, and adding and removing them.

pub(crate) mod founding;
mod growing;
pub(crate) mod identity;
pub(crate) mod member;
pub(crate) mod members;
pub(crate) mod other_city;
pub(crate) mod own_address;
