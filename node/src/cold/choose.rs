//! Chooses the records of the next batch: the oldest of one kind, from one day, and few enough to
//! keep in memory.

use domain::calendar::LocalDate;
use domain::cold::{ColdCase, ColdId, ColdKind, PassWindow};
use domain::time::{DAY_MS, Timestamp};
use std::ops::Range;
use std::sync::Arc;
use storage::{CityView, ColdRows, PAGE, PictureClass};

/// Records in a batch, and in one of its blocks. A read decodes a whole block.
const ORDERS: (usize, usize) = (5_000, 16);
const PAPERS: (usize, usize) = (10_000, 32);
const LEDGER: (usize, usize) = (10_000, 256);
const AUDIT: (usize, usize) = (50_000, PAGE);
/// Number of pictures in a batch, and their size in bytes.
const PICTURES: (usize, usize) = (256, 16 << 20);

/// Next thing to do for one kind of records.
#[derive(Debug)]
pub(super) enum NextWork {
    Batch(Draft),
    /// All of a period has moved, or must wait.
    Pass(PassWindow),
}

/// Records of a batch.
#[derive(Debug)]
pub(super) struct Draft {
    pub(super) kind: ColdKind,
    pub(super) day: LocalDate,
    pub(super) blocks: Vec<ColdRows>,
}

/// Looks for records from before a time in one view of the city.
pub(super) struct Chooser {
    pub(super) view: CityView,
    pub(super) time_zone: String,
    pub(super) kind: ColdKind,
    pub(super) before: Timestamp,
    /// True if one record is enough, to learn whether there is work.
    pub(super) is_probe: bool,
}

/// Result of looking at an order or a paper.
enum Candidate {
    Moved,
    Unsettled,
    Ready(Timestamp, ColdRows),
}

impl Chooser {
    /// Returns the next work. `None` if all that is due has moved.
    pub(super) fn next(&self) -> anyhow::Result<Option<NextWork>> {
        let draft = match self.kind {
            ColdKind::Pictures => self.pictures()?,
            ColdKind::Audit => self.audit()?,
            ColdKind::Ledger => self.ledger()?,
            ColdKind::Orders => return self.listed(ORDERS),
            ColdKind::Papers => return self.listed(PAPERS),
        };
        Ok(draft.map(NextWork::Batch))
    }

    fn most(&self, most: usize) -> usize {
        if self.is_probe { 1 } else { most }
    }

    fn day_of(&self, at: Timestamp) -> LocalDate {
        LocalDate::of_entry(at, &self.time_zone)
    }

    /// Returns the end of a batch whose oldest record has this time.
    fn end_for(&self, oldest: Timestamp) -> Timestamp {
        let next_day = self.day_of(oldest).plus_days(1).and_then(|it| it.begins(&self.time_zone));
        next_day.filter(|at| *at > oldest).unwrap_or(oldest.plus_ms(DAY_MS)).min(self.before)
    }

    fn draft(&self, oldest: Option<Timestamp>, blocks: Vec<ColdRows>) -> Option<Draft> {
        let day = self.day_of(oldest.filter(|_| !blocks.is_empty())?);
        Some(Draft { kind: self.kind, day, blocks })
    }

    fn pictures(&self) -> anyhow::Result<Option<Draft>> {
        let due = |before| self.view.pictures_before(PictureClass::Private, None, before);
        let Some((oldest, _)) = due(self.before).next().transpose()? else { return Ok(None) };
        let (mut blocks, mut bytes) = (Vec::new(), 0);
        for found in due(self.end_for(oldest)).take(self.most(PICTURES.0)) {
            let Some(image) = self.view.image(found?.1)? else { continue };
            bytes += image.variants.iter().map(|it| it.bytes.0.len()).sum::<usize>();
            let pictures = vec![Arc::unwrap_or_clone(image)];
            blocks.push(ColdRows { pictures, ..ColdRows::default() });
            if bytes >= PICTURES.1 {
                break;
            }
        }
        Ok(self.draft(Some(oldest), blocks))
    }

    fn audit(&self) -> anyhow::Result<Option<Draft>> {
        let first = self.view.cold_progress()?.audit_upto + 1;
        let (mut blocks, mut period) = (Vec::<ColdRows>::new(), None);
        for entry in self.view.audit_forwards(first..u64::MAX).take(self.most(AUDIT.0)) {
            let entry = entry?;
            if entry.at >= period.get_or_insert_with(|| entry.at..self.end_for(entry.at)).end {
                break;
            }
            open_block(&mut blocks, |last| last.audit.len() < AUDIT.1).audit.push(entry);
        }
        Ok(self.draft(period.map(|it| it.start), blocks))
    }

    fn ledger(&self) -> anyhow::Result<Option<Draft>> {
        let mut after = (self.view.cold_progress()?.ledger_upto, u32::MAX);
        let (mut blocks, mut period, mut count) = (Vec::<ColdRows>::new(), None, 0);
        'pages: while let page @ [_, ..] = &*self.view.ledger(Some(after), PAGE)? {
            for entry in page {
                // The entries of one log index stay together.
                let is_joined = entry.index == after.0;
                let end = period.get_or_insert_with(|| entry.at..self.end_for(entry.at)).end;
                if entry.at >= end || (count >= self.most(LEDGER.0) && !is_joined) {
                    break 'pages;
                }
                let block = open_block(&mut blocks, |it| is_joined || it.ledger.len() < LEDGER.1);
                block.ledger.push(Clone::clone(&**entry));
                (after, count) = ((entry.index, entry.number), count + 1);
            }
        }
        Ok(self.draft(period.map(|it| it.start), blocks))
    }

    /// Chooses orders or papers: those of the oldest period that is not passed, and after the last
    /// period those that wait.
    fn listed(&self, sizes: (usize, usize)) -> anyhow::Result<Option<NextWork>> {
        let passed = self.view.cold_progress()?.passed(self.kind);
        let Some(oldest) = self.view.oldest_in(self.kind, passed..self.before)? else {
            let mut ids = Vec::new();
            for waiting in self.view.waiting_for_cold() {
                let waiting = waiting?;
                let is_paper = matches!(waiting.id, ColdId::Paper(_));
                if is_paper == (self.kind == ColdKind::Papers) && waiting.since < self.before {
                    ids.push(waiting.id);
                }
            }
            return Ok(self.gather(ids, sizes)?.0.map(NextWork::Batch));
        };
        let (before, ids) = self.window(oldest..self.end_for(oldest), sizes.0)?;
        Ok(Some(match self.gather(ids, sizes)? {
            (Some(draft), _) => NextWork::Batch(draft),
            (None, waiting) => NextWork::Pass(PassWindow { kind: self.kind, before, waiting }),
        }))
    }

    /// Shortens a period until it has at most `most` records. Returns its end, and their ids.
    fn window(
        &self,
        mut period: Range<Timestamp>,
        most: usize,
    ) -> Result<(Timestamp, Vec<ColdId>), storage::Error> {
        loop {
            // One millisecond cannot be divided.
            let is_shortest = period.end.ms_since(period.start) <= 1;
            let wanted = if is_shortest { usize::MAX } else { most + 1 };
            let found = self.view.listed_in(self.kind, period.clone(), wanted)?;
            if is_shortest || found.len() <= most {
                return Ok((period.end, found.into_iter().map(|(_, id)| id).collect()));
            }
            period.end = Timestamp(i64::midpoint(period.start.0, period.end.0));
        }
    }

    /// Takes the records that can move and are from the same day as the first of them. Also returns
    /// the orders that are not settled.
    fn gather(
        &self,
        ids: Vec<ColdId>,
        (most, in_block): (usize, usize),
    ) -> anyhow::Result<(Option<Draft>, Vec<ColdId>)> {
        let (mut blocks, mut unsettled, mut first, mut count) = (Vec::new(), Vec::new(), None, 0);
        for id in ids {
            match self.candidate(id)? {
                Candidate::Unsettled => unsettled.push(id),
                Candidate::Ready(at, rows)
                    if at < self.before
                        && self.day_of(at) == self.day_of(*first.get_or_insert(at)) =>
                {
                    let has_room = |it: &ColdRows| it.cases.len() + it.papers.len() < in_block;
                    let block = open_block(&mut blocks, has_room);
                    block.cases.extend(rows.cases);
                    block.papers.extend(rows.papers);
                    count += 1;
                }
                Candidate::Moved | Candidate::Ready(..) => {}
            }
            if count == self.most(most) {
                break;
            }
        }
        Ok((self.draft(first, blocks), unsettled))
    }

    fn candidate(&self, id: ColdId) -> anyhow::Result<Candidate> {
        let (recent, empty) = (self.view.recent(), ColdRows::default());
        Ok(match id {
            ColdId::Paper(id) => recent.paper(id)?.map_or(Candidate::Moved, |paper| {
                let (at, papers) = (paper.issued_at, vec![Arc::unwrap_or_clone(paper)]);
                Candidate::Ready(at, ColdRows { papers, ..empty })
            }),
            ColdId::Order(id) => match ColdCase::load(&recent, id)? {
                None => Candidate::Moved,
                Some(mut case) if case.may_move(&case.claims(&recent)?, self.before) => {
                    case.prepare_for_file();
                    Candidate::Ready(case.order.placed_at, ColdRows { cases: vec![case], ..empty })
                }
                Some(_) => Candidate::Unsettled,
            },
            ColdId::Payment(_) | ColdId::Delivery(_) | ColdId::Refund(_) => Candidate::Moved,
        })
    }
}

/// Returns the last block if it has room, and otherwise a new one.
fn open_block(blocks: &mut Vec<ColdRows>, has_room: impl Fn(&ColdRows) -> bool) -> &mut ColdRows {
    if !blocks.last().is_some_and(has_room) {
        blocks.push(ColdRows::default());
    }
    blocks.last_mut().expect("there is a block now")
}
