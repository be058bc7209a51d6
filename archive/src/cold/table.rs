//! Flat tables as Parquet files, in the subset that DuckDB, Spark and Trino all read: optional
//! columns of signed numbers, texts, times and truth values, gzip, and pages of version 1.

use super::ColdError;
use bytes::Bytes;
use parquet::basic::{Compression, GzipLevel, LogicalType, Repetition, TimeUnit, Type as Physical};
use parquet::data_type::{BoolType, ByteArray, ByteArrayType, DataType, Int64Type};
use parquet::errors::{ParquetError, Result};
use parquet::file::properties::{EnabledStatistics, WriterProperties, WriterVersion};
use parquet::file::reader::{FileReader, SerializedFileReader};
use parquet::file::writer::{SerializedColumnWriter, SerializedFileWriter};
use parquet::record::Field;
use parquet::schema::types::Type;
use std::sync::Arc;

/// Type of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    Number,
    Text,
    /// Milliseconds since 1970 in UTC. Its cells are numbers.
    Time,
    Flag,
}

/// One value of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    Null,
    Number(i64),
    Text(String),
    Flag(bool),
}

/// Encodes rows as a Parquet file.
///
/// # Errors
/// If a row does not fit the columns, which is a bug.
pub fn write_table(
    columns: &[(&str, ColumnType)],
    rows: &[Vec<Cell>],
) -> Result<Vec<u8>, ColdError> {
    write(columns, rows).map_err(|error| ColdError::Away(format!("cannot make a table: {error}")))
}

/// Decodes the rows of the Parquet file at `path`.
///
/// # Errors
/// If it is no table of [`write_table`].
pub fn read_table(path: &str, bytes: Bytes) -> Result<Vec<Vec<Cell>>, ColdError> {
    read(bytes).map_err(|_| ColdError::Damaged(path.to_owned()))
}

fn schema(columns: &[(&str, ColumnType)]) -> Result<Type> {
    let field = |(name, kind): &(&str, ColumnType)| {
        let (physical, logical) = match kind {
            ColumnType::Number => (Physical::INT64, None),
            ColumnType::Text => (Physical::BYTE_ARRAY, Some(LogicalType::String)),
            ColumnType::Time => {
                (Physical::INT64, Some(LogicalType::timestamp(true, TimeUnit::MILLIS)))
            }
            ColumnType::Flag => (Physical::BOOLEAN, None),
        };
        let field = Type::primitive_type_builder(name, physical).with_logical_type(logical);
        field.with_repetition(Repetition::OPTIONAL).build().map(Arc::new)
    };
    let fields = columns.iter().map(field).collect::<Result<_>>()?;
    Type::group_type_builder("fd").with_fields(fields).build()
}

fn write(columns: &[(&str, ColumnType)], rows: &[Vec<Cell>]) -> Result<Vec<u8>> {
    if rows.iter().any(|row| row.len() != columns.len()) {
        return Err(ParquetError::General("a row has the wrong length".to_owned()));
    }
    // A file has one group of rows, so indexes of its pages would only take space.
    let properties = WriterProperties::builder()
        .set_writer_version(WriterVersion::PARQUET_1_0)
        .set_compression(Compression::GZIP(GzipLevel::default()))
        .set_statistics_enabled(EnabledStatistics::Chunk)
        .set_offset_index_disabled(true);
    let schema = Arc::new(schema(columns)?);
    let mut file = SerializedFileWriter::new(Vec::new(), schema, Arc::new(properties.build()))?;
    if rows.is_empty() {
        return file.into_inner();
    }
    let mut group = file.next_row_group()?;
    for (number, (_, kind)) in columns.iter().enumerate() {
        let column = group.next_column()?.expect("the schema has these columns");
        let cells: Vec<&Cell> = rows.iter().map(|row| &row[number]).collect();
        match kind {
            ColumnType::Number | ColumnType::Time => fill::<Int64Type>(column, &cells, |cell| {
                if let Cell::Number(it) = cell { Some(*it) } else { None }
            }),
            ColumnType::Text => fill::<ByteArrayType>(column, &cells, |cell| {
                if let Cell::Text(it) = cell { Some(ByteArray::from(it.as_str())) } else { None }
            }),
            ColumnType::Flag => fill::<BoolType>(column, &cells, |cell| {
                if let Cell::Flag(it) = cell { Some(*it) } else { None }
            }),
        }?;
    }
    group.close()?;
    file.into_inner()
}

/// Writes one column. `value` returns `None` for a cell of another type.
fn fill<T: DataType>(
    mut column: SerializedColumnWriter<'_>,
    cells: &[&Cell],
    value: impl Fn(&Cell) -> Option<T::T>,
) -> Result<()> {
    let is_set: Vec<i16> = cells.iter().map(|cell| (**cell != Cell::Null).into()).collect();
    let values = cells.iter().filter(|cell| ***cell != Cell::Null).map(|cell| value(cell));
    let wrong = || ParquetError::General("a cell has the wrong type".to_owned());
    let values: Vec<T::T> = values.collect::<Option<_>>().ok_or_else(wrong)?;
    column.typed::<T>().write_batch(&values, Some(&is_set), None)?;
    column.close()
}

#[expect(clippy::wildcard_enum_match_arm, reason = "tables have few of Parquet's types")]
fn read(bytes: Bytes) -> Result<Vec<Vec<Cell>>> {
    let cell = |(_, field): (String, Field)| match field {
        Field::Null => Ok(Cell::Null),
        Field::Long(it) | Field::TimestampMillis(it) => Ok(Cell::Number(it)),
        Field::Str(it) => Ok(Cell::Text(it)),
        Field::Bool(it) => Ok(Cell::Flag(it)),
        _ => Err(ParquetError::General("a column has an unknown type".to_owned())),
    };
    let file = SerializedFileReader::new(bytes)?;
    let rows = file.get_row_iter(None)?;
    rows.map(|row| row?.into_columns().into_iter().map(cell).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const COLUMNS: [(&str, ColumnType); 4] = [
        ("total", ColumnType::Number),
        ("title", ColumnType::Text),
        ("at", ColumnType::Time),
        ("paid", ColumnType::Flag),
    ];

    #[test]
    fn table_is_read_back_with_its_gaps_and_wrong_rows_are_refused() {
        let text = Cell::Text("Ramen \"辣\"\n".into());
        let full = vec![Cell::Number(i64::MIN), text, Cell::Number(-1), Cell::Flag(true)];
        for rows in [vec![], vec![full.clone(), vec![Cell::Null; 4], full.clone()]] {
            let bytes = write_table(&COLUMNS, &rows).unwrap();
            assert_eq!(read_table("t", bytes.into()).unwrap(), rows);
        }
        assert!(write_table(&COLUMNS, &[full[..3].to_vec()]).is_err());
        assert!(write_table(&COLUMNS, &[vec![Cell::Flag(true); 4]]).is_err());
        assert_eq!(read_table("t", Bytes::from("PAR1")), Err(ColdError::Damaged("t".into())));
    }
}
