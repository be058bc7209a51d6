//! Writes small OpenStreetMap extracts (`.osm.pbf`).

use std::path::Path;

/// Latitude and longitude of the centre of Marisol.
pub(crate) const CENTRE: (f64, f64) = (43.55, -5.92);

/// Writes [`TestExtract::town`] around the centre of Marisol, with "Calle del Faro" 1 to 20.
pub(crate) fn write_marisol(file: &Path) {
    std::fs::write(file, TestExtract::town(CENTRE, "Calle del Faro").bytes()).unwrap();
}

/// Elements of an extract, as encoded fields.
#[derive(Default)]
pub(crate) struct TestExtract {
    strings: Vec<String>,
    /// Points, ways and relations.
    groups: [Vec<u8>; 3],
    last_id: i64,
}

impl TestExtract {
    /// Draws a grid of streets that reaches about 1 km from the centre, and the area "Concejo" that
    /// reaches about 3 km. The middle street has houses 1 to 20, east of the centre.
    pub(crate) fn town((lat, lng): (f64, f64), street: &str) -> Self {
        let mut town = Self { strings: vec![String::new()], ..Self::default() };
        let steps = [-0.012, -0.006, 0.0, 0.006, 0.012];
        let grid = steps.map(|north| steps.map(|east| town.point((lat + north, lng + east), &[])));
        let rows = ["Calle Baja", "Calle del Horno", street, "Calle Nueva", "Calle Alta"];
        let columns = ["Oeste", "Molino", "Mercado", "Parque", "Este"];
        for (n, (row, column)) in rows.into_iter().zip(columns).enumerate() {
            town.way(&grid[n], &[("highway", "residential"), ("name", row)]);
            let name = format!("Avenida del {column}");
            town.way(&grid.map(|row| row[n]), &[("highway", "secondary"), ("name", &name)]);
        }
        for house in 1..=20 {
            let at = (lat + 0.0001, lng + f64::from(house) * 0.0005);
            town.point(at, &[("addr:street", street), ("addr:housenumber", &house.to_string())]);
        }
        town.point((lat + 0.003, lng), &[("place", "town"), ("name", "Marisol")]);
        let corners = [(-0.03, -0.04), (-0.03, 0.04), (0.03, 0.04), (0.03, -0.04)];
        let [a, b, c, d] = corners.map(|(north, east)| town.point((lat + north, lng + east), &[]));
        let halves = [town.way(&[a, b, c], &[]), town.way(&[a, d, c], &[])];
        for (name, ways) in [("Concejo", halves), ("Cut off", [halves[0], 999_999])] {
            let members = [field(8, &[0, 0]), field(9, &differences(&ways)), field(10, &[1, 1])];
            let tags = [("boundary", "administrative"), ("admin_level", "8"), ("name", name)];
            town.element(2, &tags, &members.concat());
        }
        town
    }

    pub(crate) fn point(&mut self, (lat, lng): (f64, f64), tags: &[(&str, &str)]) -> i64 {
        let [lat, lng] = [lat, lng].map(|degrees| zigzag((degrees * 1e7).round() as i64));
        self.element(0, tags, &[number(8, lat), number(9, lng)].concat())
    }

    pub(crate) fn way(&mut self, points: &[i64], tags: &[(&str, &str)]) -> i64 {
        self.element(1, tags, &field(8, &differences(points)))
    }

    fn element(&mut self, group: usize, tags: &[(&str, &str)], rest: &[u8]) -> i64 {
        self.last_id += 1;
        let id = if group == 0 { zigzag(self.last_id) } else { self.last_id as u64 };
        let keys = Vec::from_iter(tags.iter().flat_map(|(key, _)| self.string(key)));
        let values = Vec::from_iter(tags.iter().flat_map(|(_, value)| self.string(value)));
        let element = [number(1, id), field(2, &keys), field(3, &values), rest.to_vec()].concat();
        self.groups[group].extend(field([1, 3, 4][group], &element));
        self.last_id
    }

    fn string(&mut self, text: &str) -> Vec<u8> {
        let known = self.strings.iter().position(|it| it == text);
        self.strings.extend(known.is_none().then(|| text.to_owned()));
        varint(known.unwrap_or(self.strings.len() - 1) as u64)
    }

    /// Returns the content of the file.
    pub(crate) fn bytes(&self) -> Vec<u8> {
        let strings = Vec::from_iter(self.strings.iter().map(|it| field(1, it.as_bytes())));
        let groups = self.groups.each_ref().map(|group| field(2, group));
        let data = [field(1, &strings.concat()), groups.concat()].concat();
        [block("OSMHeader", &field(4, b"OsmSchema-V0.6")), block("OSMData", &data)].concat()
    }
}

fn block(kind: &str, content: &[u8]) -> Vec<u8> {
    let blob = field(1, content);
    let head = [field(1, kind.as_bytes()), number(3, blob.len() as u64)].concat();
    [(head.len() as u32).to_be_bytes().to_vec(), head, blob].concat()
}

fn differences(ids: &[i64]) -> Vec<u8> {
    let before = std::iter::once(&0).chain(ids);
    ids.iter().zip(before).flat_map(|(id, before)| varint(zigzag(id - before))).collect()
}

fn field(tag: u8, bytes: &[u8]) -> Vec<u8> {
    [vec![tag * 8 + 2], varint(bytes.len() as u64), bytes.to_vec()].concat()
}

fn number(tag: u8, value: u64) -> Vec<u8> {
    [vec![tag * 8], varint(value)].concat()
}

fn zigzag(value: i64) -> u64 {
    ((value << 1) ^ (value >> 63)) as u64
}

fn varint(value: u64) -> Vec<u8> {
    match value {
        0..128 => vec![value as u8],
        _ => [vec![value as u8 | 128], varint(value >> 7)].concat(),
    }
}
