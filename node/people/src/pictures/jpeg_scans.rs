//! Checks that the data of a JPEG file covers the whole picture (ITU-T T.81, annexes B, F and G).
//!
//! Programs that save an interrupted download add the end marker, and decoders then fill the rest
//! with grey. The format stores no length of the data. So this module follows the Huffman codes of
//! every block, without computing any pixel.
//!
//! The strict mode of `zune-jpeg` cannot replace this: it accepts many cut progressive pictures.

/// Index of the last of the 64 coefficients in a JPEG block of 8 by 8 pixels.
const LAST: u32 = 63;
/// Maximum number of scans (passes over the whole picture) in a JPEG file. Common programs write
/// ten.
const SCANS: usize = 100;

/// Whether a file reaches its end marker, with data for every block before it. Files that use
/// another coding, or have no Huffman tables of their own, only need the marker. The caller must
/// have limited the number of pixels.
pub(super) fn is_whole(file: &[u8]) -> bool {
    Picture::default().read(file).unwrap_or(false)
}

/// Parser state of a JPEG file: the headers and tables that were read so far.
#[derive(Default)]
struct Picture {
    /// Size and colour channels of the picture. `None` before the JPEG frame header is read, and if
    /// this parser does not support the file's coding.
    frame: Option<Frame>,
    /// Four tables for the first coefficient of a block (DC), then four for the others (AC).
    tables: [Option<HuffmanTable>; 8],
    /// Number of minimum coded units (groups of blocks) between two JPEG restart markers. 0 if
    /// there are no such markers.
    restart_every: usize,
    scans: usize,
}

struct Frame {
    width: usize,
    height: usize,
    is_progressive: bool,
    components: Vec<Component>,
}

/// One colour channel.
struct Component {
    id: u8,
    /// Horizontal sampling factor: this colour channel's blocks side by side in one minimum coded
    /// unit.
    across: usize,
    /// Vertical sampling factor: this colour channel's blocks on top of each other in one minimum
    /// coded unit.
    down: usize,
    /// One bit for each coefficient that was sent with its full precision.
    complete: u64,
    /// For each block of a progressive picture, one bit for each coefficient that is not zero.
    nonzero: Vec<u64>,
}

struct HuffmanTable {
    /// Number of Huffman codes of each length from 1 to 16 bits.
    counts: [u8; 16],
    symbols: Vec<u8>,
}

/// Range of each block's coefficients that one scan of a progressive JPEG contains.
#[derive(Clone, Copy)]
struct Band {
    first: u32,
    last: u32,
    /// Whether the scan adds one more bit to values of an earlier scan.
    refines: bool,
    /// True if the scan contains the lowest bit of its coefficients, which completes them.
    is_final: bool,
}

/// A component of a scan, with its Huffman tables.
struct ScanPart<'a> {
    component: usize,
    dc: Option<&'a HuffmanTable>,
    ac: Option<&'a HuffmanTable>,
}

impl Picture {
    /// Parses a JPEG file segment by segment. An embedded preview has markers of its own and is
    /// skipped by its length. `None` if data is missing.
    fn read(&mut self, file: &[u8]) -> Option<bool> {
        let mut rest = file.get(2..)?;
        loop {
            rest = match rest {
                [0xff, 0xd9, ..] => {
                    let mut components = self.frame.iter().flat_map(|frame| &frame.components);
                    return Some(components.all(|component| component.complete == u64::MAX));
                }
                // Image data and restart markers.
                [0xff, 0x00 | 0x01 | 0xd0..=0xd7, after @ ..] => after,
                [0xff, 0xff, ..] => &rest[1..],
                [0xff, marker, high, low, after @ ..] => {
                    let length = number(*high, *low).checked_sub(2)?;
                    let (segment, after) = after.split_at_checked(length)?;
                    self.segment(*marker, segment, after)?
                }
                [_, _, ..] => &rest[1..],
                _ => return None,
            };
        }
    }

    /// Reads a segment and the image data that belongs to it. Returns the rest of the file.
    fn segment<'a>(&mut self, marker: u8, segment: &[u8], after: &'a [u8]) -> Option<&'a [u8]> {
        match marker {
            // The caller has checked the size in the first header only.
            0xc0..=0xc2 if self.frame.is_some() || self.scans > 0 => return None,
            0xc0..=0xc2 => self.frame = Some(Frame::read(segment, marker == 0xc2)?),
            0xc4 => self.read_tables(segment)?,
            0xdd => self.restart_every = number(*segment.first()?, *segment.get(1)?),
            0xda => return self.scan(segment, after),
            _ => {}
        }
        Some(after)
    }

    fn read_tables(&mut self, mut segment: &[u8]) -> Option<()> {
        while let Some((name, rest)) = segment.split_first() {
            let (counts, rest) = rest.split_first_chunk::<16>()?;
            let (symbols, rest) =
                rest.split_at_checked(counts.iter().copied().map(usize::from).sum())?;
            let place = usize::from(name >> 4) * 4 + usize::from(name & 3);
            *self.tables.get_mut(place)? =
                Some(HuffmanTable { counts: *counts, symbols: symbols.to_vec() });
            segment = rest;
        }
        Some(())
    }

    fn scan<'a>(&mut self, header: &[u8], data: &'a [u8]) -> Option<&'a [u8]> {
        self.scans += 1;
        if self.scans > SCANS {
            return None;
        }
        // Pictures from video cameras rely on tables that the decoder knows.
        if self.tables.iter().all(Option::is_none) {
            self.frame = None;
        }
        let Some(frame) = &mut self.frame else { return Some(data) };
        let (count, rest) = header.split_first()?;
        let (named, rest) = rest.split_at_checked(usize::from(*count) * 2)?;
        let [first, last, precision] = *rest.first_chunk::<3>()?;
        let band = match frame.is_progressive {
            true => Band {
                first: first.into(),
                last: last.into(),
                refines: precision >> 4 != 0,
                is_final: precision & 15 == 0,
            },
            false => Band { first: 0, last: LAST, refines: false, is_final: true },
        };
        let mut parts = Vec::new();
        for pair in named.chunks(2) {
            parts.push(ScanPart {
                component: frame.place_of(pair[0], &parts)?,
                dc: self.tables[usize::from((pair[1] >> 4) & 3)].as_ref(),
                ac: self.tables[4 + usize::from(pair[1] & 3)].as_ref(),
            });
        }
        if parts.is_empty() || band.first > band.last || band.last > LAST {
            return None;
        }
        let mut bits = ScanReader { rest: data, byte: 0, left: 0, empty_blocks: 0 };
        frame.follow(&mut bits, &parts, band, self.restart_every)?;
        for part in parts.iter().filter(|_| band.is_final) {
            frame.components[part.component].complete |=
                (u64::MAX << band.first) & (u64::MAX >> (LAST - band.last));
        }
        Some(bits.rest)
    }
}

impl Frame {
    fn read(segment: &[u8], is_progressive: bool) -> Option<Self> {
        let ([_, h1, h0, w1, w0, count], rest) = segment.split_first_chunk::<6>()?;
        let mut components = Vec::new();
        for named in rest.get(..usize::from(*count) * 3)?.chunks(3) {
            let (across, down) = (usize::from(named[1] >> 4), usize::from(named[1] & 15));
            if !(1..=4).contains(&across) || !(1..=4).contains(&down) {
                return None;
            }
            let nonzero = Vec::new();
            components.push(Component { id: named[0], across, down, complete: 0, nonzero });
        }
        let (width, height) = (number(*w1, *w0), number(*h1, *h0));
        Some(Self { width, height, is_progressive, components })
    }

    /// Returns the index of the first colour channel with this id that the scan does not use yet.
    /// Some programs give all channels the same id.
    fn place_of(&self, id: u8, taken: &[ScanPart<'_>]) -> Option<usize> {
        let is_free = |place: usize| taken.iter().all(|part| part.component != place);
        (0..self.components.len()).find(|place| self.components[*place].id == id && is_free(*place))
    }

    /// Number of units in a scan. A unit has some blocks of each component, or one block if the
    /// scan has only one component.
    fn units(&self, parts: &[ScanPart<'_>]) -> usize {
        let most = |of: fn(&Component) -> usize| self.components.iter().map(of).max().unwrap_or(1);
        let (across, down) = match parts {
            [only] => {
                let component = &self.components[only.component];
                (component.across, component.down)
            }
            _ => (1, 1),
        };
        (self.width * across).div_ceil(8 * most(|it| it.across))
            * (self.height * down).div_ceil(8 * most(|it| it.down))
    }

    /// Reads all blocks of a scan. `None` if the data ends before.
    fn follow(
        &mut self,
        bits: &mut ScanReader<'_>,
        parts: &[ScanPart<'_>],
        band: Band,
        restart_every: usize,
    ) -> Option<()> {
        let units = self.units(parts);
        for unit in 0..units {
            if unit > 0 && unit.checked_rem(restart_every) == Some(0) {
                bits.restart()?;
            }
            for part in parts {
                let component = &mut self.components[part.component];
                if band.first > 0 {
                    component.nonzero.resize(units, 0);
                    bits.band(part.ac?, band, &mut component.nonzero[unit])?;
                    continue;
                }
                let blocks = if parts.len() == 1 { 1 } else { component.across * component.down };
                for _ in 0..blocks {
                    let size = if band.refines { 1 } else { bits.symbol(part.dc?)? };
                    bits.take(size)?;
                    if !self.is_progressive {
                        bits.rest_of_block(part.ac?)?;
                    }
                }
            }
        }
        Some(())
    }
}

/// Reads the data of a scan. Its methods return `None` at a marker and at an invalid code.
struct ScanReader<'a> {
    rest: &'a [u8],
    byte: u8,
    /// Bits of `byte` that are not read yet.
    left: u32,
    /// Number of further blocks that have no new coefficient in this scan.
    empty_blocks: u32,
}

impl ScanReader<'_> {
    fn bit(&mut self) -> Option<u32> {
        if self.left == 0 {
            (self.byte, self.rest) = match self.rest {
                [0xff, 0x00, rest @ ..] => (0xff, rest),
                [] | [0xff, ..] => return None,
                [byte, rest @ ..] => (*byte, rest),
            };
            self.left = 8;
        }
        self.left -= 1;
        Some(u32::from((self.byte >> self.left) & 1))
    }

    fn take(&mut self, count: u32) -> Option<u32> {
        (0..count).try_fold(0, |value: u32, _| Some((value << 1) | self.bit()?))
    }

    fn symbol(&mut self, table: &HuffmanTable) -> Option<u32> {
        // The codes of each length are consecutive numbers that follow the shorter ones.
        let (mut offset, mut shorter) = (0, 0);
        for count in table.counts.map(usize::from) {
            offset = offset * 2 + self.bit()? as usize;
            if offset < count {
                return table.symbols.get(shorter + offset).copied().map(u32::from);
            }
            (offset, shorter) = (offset - count, shorter + count);
        }
        None
    }

    /// Decodes one Huffman symbol: the number of zero coefficients to skip, and the size in bits of
    /// the next coefficient.
    fn zeros_and_size(&mut self, table: &HuffmanTable) -> Option<(u32, u32)> {
        self.symbol(table).map(|symbol| (symbol >> 4, symbol & 15))
    }

    /// Continues after the next marker, which must be a restart marker.
    fn restart(&mut self) -> Option<()> {
        let is_marker = |pair: &[u8]| pair[0] == 0xff && !matches!(pair[1], 0x00 | 0xff);
        let at = self.rest.windows(2).position(is_marker)?;
        let [_, 0xd0..=0xd7, rest @ ..] = &self.rest[at..] else { return None };
        (self.rest, self.left, self.empty_blocks) = (rest, 0, 0);
        Some(())
    }

    /// Reads the 63 AC coefficients (all but the first) of a block in a JPEG that is not
    /// progressive.
    fn rest_of_block(&mut self, table: &HuffmanTable) -> Option<()> {
        let mut at = 1;
        while at <= LAST {
            let (zeros, size) = self.zeros_and_size(table)?;
            if size == 0 && zeros < 15 {
                break;
            }
            self.take(size)?;
            at += zeros + 1;
        }
        Some(())
    }

    /// Reads one scan's range of coefficients for a block of a progressive JPEG. In a refining
    /// scan, each coefficient that is already nonzero gets one more bit, and does not count in a
    /// run of zeros.
    fn band(&mut self, table: &HuffmanTable, band: Band, nonzero: &mut u64) -> Option<()> {
        let known = if band.refines { *nonzero } else { 0 };
        let mut at = band.first;
        while self.empty_blocks == 0 && at <= band.last {
            let (mut zeros, size) = self.zeros_and_size(table)?;
            if size == 0 && zeros < 15 {
                self.empty_blocks = (1 << zeros) + self.take(zeros)?;
                break;
            }
            self.take(size)?;
            while at <= band.last {
                if (known >> at) & 1 == 1 {
                    self.bit()?;
                } else if zeros == 0 {
                    *nonzero |= u64::from(size > 0) << at;
                    break;
                } else {
                    zeros -= 1;
                }
                at += 1;
            }
            at += 1;
        }
        if self.empty_blocks > 0 {
            self.empty_blocks -= 1;
            self.take(((known << (LAST - band.last)) >> (LAST - band.last + at)).count_ones())?;
        }
        Some(())
    }
}

fn number(high: u8, low: u8) -> usize {
    usize::from(u16::from_be_bytes([high, low]))
}
