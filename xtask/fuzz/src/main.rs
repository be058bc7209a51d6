//! Runs libFuzzer on the target in `FD_FUZZ_TARGET`, after writing its seeds to `corpus`.

#![no_main]

use fuzz::FuzzTarget;
use std::sync::LazyLock;

static TARGET: LazyLock<FuzzTarget> = LazyLock::new(|| {
    let name = std::env::var("FD_FUZZ_TARGET").unwrap_or_default();
    FuzzTarget::named(&name).expect("xtask names a target")
});

fn prepare() {
    std::fs::create_dir_all("corpus").expect("the folder is writable");
    for (number, seed) in (TARGET.seeds)().iter().enumerate() {
        std::fs::write(format!("corpus/seed-{number}"), seed).expect("the folder is writable");
    }
    // `menu-files` catches the panics of calamine, and reports a damaged workbook.
    let abort = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| match panic.location() {
        Some(place) if place.file().contains("/calamine-") => eprintln!("{panic}"),
        _ => abort(panic),
    }));
}

libfuzzer_sys::fuzz_target!(init: prepare(), |input| {
    (TARGET.check)(input);
});
