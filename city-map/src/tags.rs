//! Interprets tags of OpenStreetMap: which elements are drawn, and which can be searched.
//!
//! The rules work for any city. Elements without a rule are neither drawn nor found.

/// Layers of the map. Apps draw each in its own colour or line style.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Layer {
    Water,
    Green,
    Sand,
    Building,
    /// Road between towns.
    Motorway,
    /// Main road through a town.
    MainRoad,
    /// Road through a quarter.
    Road,
    /// Street in a residential area.
    Street,
    /// Way to a house or through a yard. Looks like a street, but is only visible at high zoom.
    Lane,
    /// Way for pedestrians or cyclists.
    Path,
    Rail,
}

impl Layer {
    /// Key of the layer in a tile.
    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Water => "w",
            Self::Green => "g",
            Self::Sand => "s",
            Self::Building => "b",
            Self::Motorway => "r1",
            Self::MainRoad => "r2",
            Self::Road => "r3",
            Self::Street | Self::Lane => "r4",
            Self::Path => "r5",
            Self::Rail => "t",
        }
    }

    /// Lowest zoom level at which the layer is shown.
    pub(crate) fn first_level(self) -> u8 {
        match self {
            Self::Water | Self::Green | Self::Sand | Self::Motorway | Self::MainRoad => 11,
            Self::Road | Self::Street | Self::Rail => 13,
            Self::Building | Self::Lane | Self::Path => 15,
        }
    }

    /// Whether the layer consists of areas.
    pub(crate) fn is_area(self) -> bool {
        match self {
            Self::Water | Self::Green | Self::Sand | Self::Building => true,
            Self::Motorway
            | Self::MainRoad
            | Self::Road
            | Self::Street
            | Self::Lane
            | Self::Path
            | Self::Rail => false,
        }
    }

    /// Priority of the layer's names if there is not enough room for all. The lowest number comes
    /// first.
    pub(crate) fn rank(self) -> u8 {
        match self {
            Self::Motorway => 1,
            Self::MainRoad => 2,
            Self::Road => 3,
            Self::Street | Self::Lane => 4,
            Self::Path | Self::Rail => 5,
            Self::Water | Self::Green | Self::Sand | Self::Building => 9,
        }
    }
}

/// Types of elements that can be searched by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SearchableKind {
    /// A street, which can have house numbers.
    Street,
    /// A place such as a station, a hotel or a park.
    Spot,
    /// A town or quarter, whose name is shown after that of a street.
    Settled(SettlementSize),
}

/// Size of a town or quarter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SettlementSize {
    City,
    Town,
    /// A village, or a part of a town.
    Quarter,
}

/// Address of a house in OpenStreetMap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub(crate) street: String,
    pub(crate) number: String,
    /// Postcode and town, if they are known.
    pub(crate) area: String,
}

/// Names of an element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ElementNames {
    pub(crate) text: String,
    /// Other names, separated by semicolons. They are found, but never shown.
    pub(crate) others: String,
}

/// Meaning of the tags of an element.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TagMeaning {
    pub(crate) layer: Option<Layer>,
    /// Whether it is a coast, with the sea on its right.
    pub(crate) is_coast: bool,
    pub(crate) sought: Option<SearchableKind>,
    /// Names of the element. `None` if they are neither shown nor searched.
    pub(crate) name: Option<Box<ElementNames>>,
    pub(crate) address: Option<Box<Address>>,
}

/// Tags of an element.
#[derive(Debug)]
pub(crate) struct Tags<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Tags<'a> {
    pub(crate) fn of(tags: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        Self(tags.collect())
    }

    pub(crate) fn get(&self, key: &str) -> Option<&'a str> {
        let (_, value) = self.0.iter().find(|(own, _)| *own == key)?;
        Some(value.trim()).filter(|value| !value.is_empty())
    }

    fn is(&self, key: &str, values: &[&str]) -> bool {
        self.get(key).is_some_and(|value| values.contains(&value))
    }

    fn has_any(&self, table: &[(&str, &[&str])]) -> bool {
        table.iter().any(|(key, values)| self.is(key, values))
    }
}

const WATER: &[(&str, &[&str])] = &[
    ("natural", &["water"]),
    ("waterway", &["riverbank", "dock"]),
    ("landuse", &["reservoir", "basin"]),
];
const SAND: &[(&str, &[&str])] = &[("natural", &["beach", "sand", "dune"])];
const GREEN: &[(&str, &[&str])] = &[
    ("leisure", &["park", "garden", "golf_course", "common", "playground", "pitch"]),
    (
        "landuse",
        &[
            "forest",
            "grass",
            "meadow",
            "cemetery",
            "village_green",
            "recreation_ground",
            "allotments",
            "orchard",
            "vineyard",
        ],
    ),
    ("natural", &["wood", "scrub", "heath", "grassland"]),
];
/// Tags of places to which customers order food, or where they meet, such as stations and hotels.
const SPOTS: &[(&str, &[&str])] = &[
    ("railway", &["station", "halt", "tram_stop"]),
    ("aeroway", &["aerodrome", "terminal"]),
    (
        "amenity",
        &[
            "university",
            "college",
            "school",
            "hospital",
            "clinic",
            "townhall",
            "courthouse",
            "library",
            "theatre",
            "cinema",
            "marketplace",
            "bus_station",
            "ferry_terminal",
            "police",
            "fire_station",
            "place_of_worship",
            "community_centre",
        ],
    ),
    ("tourism", &["hotel", "hostel", "guest_house", "museum", "attraction", "camp_site"]),
    ("leisure", &["park", "garden", "stadium", "sports_centre", "marina", "golf_course"]),
    ("shop", &["mall", "department_store"]),
    ("natural", &["beach"]),
    ("landuse", &["cemetery"]),
];
/// Tags that contain names of an element. Each can be followed by a language, as in `name:eu`.
const NAMES: [&str; 7] =
    ["name", "alt_name", "short_name", "official_name", "int_name", "loc_name", "old_name"];

impl TagMeaning {
    pub(crate) fn of(tags: &Tags<'_>) -> Self {
        if tags.0.is_empty() {
            return Self::default(); // true for most points
        }
        let (layer, sought) = (layer(tags), sought(tags));
        let is_named = sought.is_some() || layer == Some(Layer::Water);
        Self {
            layer,
            is_coast: tags.is("natural", &["coastline"]),
            sought,
            name: name(tags).filter(|_| is_named),
            address: address(tags),
        }
    }

    /// Whether the element is neither drawn nor searched.
    pub(crate) fn is_nothing(&self) -> bool {
        let is_found = self.sought.is_some() && self.name.is_some();
        self.layer.is_none() && !self.is_coast && !is_found && self.address.is_none()
    }
}

fn layer(tags: &Tags<'_>) -> Option<Layer> {
    let is_hidden = tags.is("tunnel", &["yes", "culvert"]) || tags.is("location", &["underground"]);
    if let Some(class) = tags.get("highway") {
        let road = road(class, tags)?;
        // Larger roads are also drawn in tunnels. Small ones are not.
        return (!is_hidden || road < Layer::Lane).then_some(road);
    }
    if is_hidden {
        return None;
    }
    if tags.is("railway", &["rail", "light_rail", "narrow_gauge"]) {
        // Sidings and yards are left out, because there are many.
        return tags.get("service").is_none().then_some(Layer::Rail);
    }
    if tags.get("building").is_some_and(|kind| kind != "no") {
        return Some(Layer::Building);
    }
    let areas = [(WATER, Layer::Water), (SAND, Layer::Sand), (GREEN, Layer::Green)];
    areas.into_iter().find_map(|(table, layer)| tags.has_any(table).then_some(layer))
}

fn road(class: &str, tags: &Tags<'_>) -> Option<Layer> {
    // A square is an area and cannot be drawn as a line.
    if tags.is("area", &["yes"]) {
        return None;
    }
    match class {
        "motorway" | "motorway_link" | "trunk" | "trunk_link" => Some(Layer::Motorway),
        "primary" | "primary_link" | "secondary" | "secondary_link" => Some(Layer::MainRoad),
        "tertiary" | "tertiary_link" => Some(Layer::Road),
        "residential" | "unclassified" | "living_street" | "pedestrian" | "road" => {
            Some(Layer::Street)
        }
        // Ways between parked cars are left out, because they would hide the streets.
        "service" if tags.is("service", &["parking_aisle", "driveway", "drive-through"]) => None,
        "service" => Some(Layer::Lane),
        // A pavement is part of its street.
        "footway" if tags.is("footway", &["sidewalk", "crossing"]) => None,
        "footway" | "path" | "steps" | "cycleway" | "bridleway" | "track" => Some(Layer::Path),
        _ => None,
    }
}

fn sought(tags: &Tags<'_>) -> Option<SearchableKind> {
    let is_square = tags.is("place", &["square"]);
    let is_paved = tags.is("highway", &["pedestrian", "footway"]) && tags.is("area", &["yes"]);
    let is_road = tags.get("highway").is_some_and(|class| road(class, tags).is_some());
    if is_square || is_paved || is_road {
        return Some(SearchableKind::Street);
    }
    match tags.get("place") {
        Some("city") => return Some(SearchableKind::Settled(SettlementSize::City)),
        Some("town") => return Some(SearchableKind::Settled(SettlementSize::Town)),
        Some("village" | "hamlet" | "borough" | "suburb" | "quarter" | "neighbourhood") => {
            return Some(SearchableKind::Settled(SettlementSize::Quarter));
        }
        Some(_) | None => {}
    }
    tags.has_any(SPOTS).then_some(SearchableKind::Spot)
}

fn name(tags: &Tags<'_>) -> Option<Box<ElementNames>> {
    let text = tags.get("name")?;
    let mut others = String::new();
    for (_, other) in tags.0.iter().filter(|(key, other)| is_name(key) && other.trim() != text) {
        add_names(&mut others, other);
    }
    Some(Box::new(ElementNames { text: text.to_owned(), others }))
}

/// Whether a tag contains a name: `name:sr-Latn` does, `name:etymology` does not.
fn is_name(key: &str) -> bool {
    let (key, language) = key.split_once(':').unwrap_or((key, ""));
    NAMES.contains(&key) && language.find(['-', '_']).unwrap_or(language.len()) <= 3
}

/// Adds the names that a list lacks. Both lists are separated by semicolons.
pub(crate) fn add_names(list: &mut String, more: &str) {
    for name in more.split(';').map(str::trim).filter(|name| !name.is_empty()) {
        if !list.split(';').any(|known| known == name) {
            list.push_str(if list.is_empty() { "" } else { ";" });
            list.push_str(name);
        }
    }
}

fn address(tags: &Tags<'_>) -> Option<Box<Address>> {
    let number = tags.get("addr:housenumber")?;
    // If streets have no names, the address contains the name of the place.
    let street = tags.get("addr:street").or_else(|| tags.get("addr:place"))?;
    let area = ["addr:postcode", "addr:city"].iter().filter_map(|key| tags.get(key));
    Some(Box::new(Address {
        street: street.to_owned(),
        number: number.to_owned(),
        area: area.collect::<Vec<_>>().join(" "),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect;

    fn meaning(text: &str) -> TagMeaning {
        let tags = text.split(", ").filter_map(|tag| tag.split_once('='));
        TagMeaning::of(&Tags::of(tags))
    }

    #[test]
    fn tags_decide_what_is_drawn_and_found() {
        let mut table = String::new();
        for tags in [
            "highway=residential, name=Rua do Sol",
            "highway=motorway, ref=A1",
            "highway=primary, tunnel=yes",
            "highway=footway, tunnel=yes",
            "highway=footway, footway=sidewalk",
            "highway=service, service=driveway",
            "highway=pedestrian, area=yes, name=Praça da Ribeira",
            "highway=bus_stop, name=Ribeira",
            "highway=construction",
            "railway=rail",
            "railway=rail, service=yard",
            "railway=subway",
            "railway=station, name=São Bento",
            "building=yes",
            "building=no",
            "natural=water, name=Douro",
            "natural=coastline",
            "natural=beach, name=Praia",
            "leisure=park, name=Jardim",
            "landuse=residential, name=Bairro",
            "place=suburb, name=Cedofeita",
            "place=square, name=Campo",
            "amenity=restaurant, name=Casa",
        ] {
            let TagMeaning { layer, is_coast, sought, name, .. } = meaning(tags);
            let coast = if is_coast { " coast" } else { "" };
            let name = name.map_or(String::new(), |name| format!(" \"{}\"", name.text));
            table += &format!("{tags} -> {layer:?} {sought:?}{coast}{name}\n");
        }
        expect![[r#"
            highway=residential, name=Rua do Sol -> Some(Street) Some(Street) "Rua do Sol"
            highway=motorway, ref=A1 -> Some(Motorway) Some(Street)
            highway=primary, tunnel=yes -> Some(MainRoad) Some(Street)
            highway=footway, tunnel=yes -> None Some(Street)
            highway=footway, footway=sidewalk -> None None
            highway=service, service=driveway -> None None
            highway=pedestrian, area=yes, name=Praça da Ribeira -> None Some(Street) "Praça da Ribeira"
            highway=bus_stop, name=Ribeira -> None None
            highway=construction -> None None
            railway=rail -> Some(Rail) None
            railway=rail, service=yard -> None None
            railway=subway -> None None
            railway=station, name=São Bento -> None Some(Spot) "São Bento"
            building=yes -> Some(Building) None
            building=no -> None None
            natural=water, name=Douro -> Some(Water) None "Douro"
            natural=coastline -> None None coast
            natural=beach, name=Praia -> Some(Sand) Some(Spot) "Praia"
            leisure=park, name=Jardim -> Some(Green) Some(Spot) "Jardim"
            landuse=residential, name=Bairro -> None None
            place=suburb, name=Cedofeita -> None Some(Settled(Quarter)) "Cedofeita"
            place=square, name=Campo -> None Some(Street) "Campo"
            amenity=restaurant, name=Casa -> None None
        "#]]
        .assert_eq(&table);
    }

    #[test]
    fn address_needs_a_number_and_a_street_or_place() {
        let house = "building=yes, addr:housenumber=12, addr:street=Rua do Sol";
        let address = |tags: &str| meaning(tags).address.map(|it| *it);
        let expected = Address {
            street: "Rua do Sol".to_owned(),
            number: "12".to_owned(),
            area: "4000-527 Porto".to_owned(),
        };
        let whole = format!("{house}, addr:city=Porto, addr:postcode=4000-527");
        assert_eq!(address(&whole), Some(expected));
        assert_eq!(address(house).unwrap().area, "");
        assert_eq!(address("addr:housenumber=3, addr:place=Monte").unwrap().street, "Monte");
        assert_eq!(address("addr:housenumber=3"), None);
        assert_eq!(address("addr:housenumber= , addr:street=Rua do Sol"), None);
    }

    #[test]
    fn other_names_are_searched_but_not_shown() {
        let name = meaning("highway=residential, name=Ερμού, name:en=Ermou, alt_name=Ερμού").name;
        assert_eq!(
            *name.unwrap(),
            ElementNames { text: "Ερμού".to_owned(), others: "Ermou".to_owned() }
        );
        let none = meaning("highway=residential, name:en=Ermou");
        assert_eq!(none.name, None);
    }
}
