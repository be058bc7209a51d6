//! Writes the SQL views of the open tables. A crash, a recall or a restore leaves files that do not
//! count, so the views take only batches of the newest catalog, and each order from its newest one.

use anyhow::Context;
use api::cold::{CATALOG, ColdTable, ColumnKind, TABLES};

const BUCKET: &str = "s3://";

/// Program that reads the tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Engine {
    Duckdb,
    Spark,
    Trino,
}

impl Engine {
    fn view(self, name: &str, query: &str) -> String {
        let temporary = if self == Self::Spark { " TEMPORARY" } else { "" };
        format!("CREATE OR REPLACE{temporary} VIEW {name} AS\n  {query};\n")
    }

    fn quoted(self, text: &str) -> String {
        match self {
            Self::Spark => format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'")),
            Self::Duckdb | Self::Trino => format!("'{}'", text.replace('\'', "''")),
        }
    }

    /// Returns the statements that make the files of a table in one place readable as `name`.
    fn source(self, name: &str, table: &ColdTable, place: &str) -> String {
        let (folder, days) = match table.name {
            CATALOG => (format!("{place}/{CATALOG}"), ""),
            name => (format!("{place}/tables/{name}"), "/*"),
        };
        match self {
            Self::Duckdb => {
                let files = self.quoted(&format!("{folder}{days}/*.parquet"));
                let options = "union_by_name = true, hive_partitioning = true";
                self.view(name, &format!("SELECT * FROM read_parquet({files}, {options})"))
            }
            Self::Spark => format!(
                "CREATE OR REPLACE TEMPORARY VIEW {name} USING parquet\n  \
                 OPTIONS (path {}, mergeSchema 'true');\n",
                self.quoted(&folder.replacen(BUCKET, "s3a://", 1))
            ),
            Self::Trino => self.external_table(name, table, &folder),
        }
    }

    fn external_table(self, name: &str, table: &ColdTable, folder: &str) -> String {
        let column = |(name, kind): &(&str, ColumnKind)| match kind {
            ColumnKind::Number => format!("{name} bigint"),
            ColumnKind::Text => format!("{name} varchar"),
            ColumnKind::Time => format!("{name} timestamp(3)"),
            ColumnKind::Flag => format!("{name} boolean"),
        };
        let columns = Vec::from_iter(table.columns.iter().map(column)).join(", ");
        let scheme = if folder.starts_with(BUCKET) { "" } else { "file://" };
        let with = format!(
            "format = 'PARQUET', external_location = {}",
            self.quoted(&format!("{scheme}{folder}"))
        );
        if table.name == CATALOG {
            return format!("CREATE TABLE IF NOT EXISTS {name} ({columns})\n  WITH ({with});\n");
        }
        format!(
            "CREATE TABLE IF NOT EXISTS {name} ({columns}, day date)\n  \
             WITH ({with}, partitioned_by = ARRAY['day']);\n\
             CALL system.sync_partition_metadata(current_schema, '{name}', 'FULL');\n"
        )
    }
}

/// Returns the statements for the tables of the cities in these places.
///
/// # Errors
/// If a folder has no absolute path.
pub(super) fn views(engine: Engine, places: &[String]) -> anyhow::Result<String> {
    let mut roots = Vec::new();
    for place in places {
        let root = match place.contains("://") {
            true => place.clone(),
            false => std::path::absolute(place).context("--at is empty")?.display().to_string(),
        };
        let root = root.trim_end_matches('/').to_owned();
        // A city that is named twice would count twice.
        if !roots.contains(&root) {
            roots.push(root);
        }
    }
    let mut text = String::new();
    if engine != Engine::Duckdb {
        text += "-- Run these statements again before each analysis, or newer days are missing.\n";
    }
    for table in TABLES.iter() {
        let day = (table.name != CATALOG).then_some("day");
        let columns = Vec::from_iter(table.columns.iter().map(|it| it.0).chain(day)).join(", ");
        let mut selects = Vec::new();
        for (number, root) in (1..).zip(&roots) {
            let name = format!("files_{number}_{}", table.name);
            text += &engine.source(&name, table, root);
            selects.push(format!("SELECT {columns} FROM {name}"));
        }
        text += &engine.view(&format!("all_{}", table.name), &selects.join("\n  UNION ALL "));
    }
    text += &engine.view("batches", BATCHES);
    text += &engine.view("order_batches", ORDER_BATCHES);
    for ColdTable { name, columns } in TABLES.iter().filter(|table| table.name != CATALOG) {
        let join = match columns.iter().any(|(column, _)| *column == "log_index") {
            true => {
                "batches b ON t.city = b.city AND t.batch = b.batch AND t.log_index <= b.last_index"
            }
            false => {
                "order_batches b ON t.city = b.city AND t.batch = b.batch \
                 AND t.order_id = b.order_id"
            }
        };
        text += &engine.view(name, &format!("SELECT t.* FROM all_{name} t\n  JOIN {join}"));
    }
    Ok(text)
}

const BATCHES: &str = "SELECT c.* FROM all_catalog c
  JOIN (SELECT city, max(catalog_name) AS newest FROM all_catalog GROUP BY city) n
  ON c.city = n.city AND c.catalog_name = n.newest WHERE c.batch > 0";

const ORDER_BATCHES: &str = "SELECT o.city, o.order_id, max(o.batch) AS batch FROM all_orders o
  JOIN batches b ON o.city = b.city AND o.batch = b.batch GROUP BY o.city, o.order_id";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_stay_text_and_each_is_read_once() {
        let places = ["/srv/l'eau/", "/srv/l'eau", "s3://fd/b"].map(str::to_owned);
        for (engine, first, second) in [
            (
                Engine::Duckdb,
                "'/srv/l''eau/tables/orders/*/*.parquet'",
                "'s3://fd/b/catalog/*.parquet'",
            ),
            (Engine::Spark, r"'/srv/l\'eau/tables/orders'", "'s3a://fd/b/catalog'"),
            (Engine::Trino, "'file:///srv/l''eau/tables/orders'", "'s3://fd/b/catalog'"),
        ] {
            let text = views(engine, &places).unwrap();
            assert_eq!([first, second].map(|it| text.matches(it).count()), [1, 1], "{text}");
        }
    }
}
