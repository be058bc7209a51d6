//! Results of other methods. They are only printed beside ours; no decision depends on them.

/// Published results of other dispatch methods, grouped under headings. Each is the name of a
/// method and its values for the columns of the report, with `-` where the source gives none.
pub const OTHERS: [(&str, &[(&str, &str)]); 3] = [
    (
        "means over all 240 instances",
        &[
            ("Reyes, table 17", "0.25 32.74 49.3 2.77 1.93 6.04 11.42 1.09"),
            ("  one matching (14)", "0.27 32.58 - 2.73 1.79 - 11.42 1.09"),
            ("  larger model, v20 (16)", "0.25 32.64 - 2.72 1.91 - 11.40 1.08"),
            ("  larger model, v19 (16)", "0.26 32.72 - 2.76 1.92 - 11.42 1.09"),
            ("  horizon 20 min (11)", "0.22 33.15 - - 2.05 - 11.41 1.13"),
            ("  one-stage commitment (13)", "0.50 32.95 - - 2.48 - 11.36 1.04"),
            ("  no bundles (15)", "0.69 32.72 - - 2.51 - 11.26 1.00"),
            ("  every 5 min (10)", "0.23 33.01 - - 2.00 - 11.42 1.12"),
            ("  every 2 min (10)", "0.28 33.27 - - 2.50 - 11.40 1.09"),
            ("  uncertain kitchens (17)", "0.62 34.03 50.63 3.40 2.90 9.94 11.32 1.11"),
            ("Reyes in FoodMatch's code", "0.56 33.95 49.91 2.97 3.48 9.61 11.59 1.06"),
            ("FoodMatch", "0.49 32.60 47.85 2.31 2.16 7.10 11.25 1.03"),
            ("  ways in seconds (easier)", "0.47 31.80 46.94 2.10 1.94 6.45 11.28 1.02"),
            ("prototype v3", "0.035 31.681 47.139 2.297 1.183 3.615 11.149 1.024"),
            ("  uncertain kitchens", "0.040 33.402 48.543 2.729 2.759 8.110 11.040 1.049"),
        ],
    ),
    (
        "means over days 0 to 3 (96 instances)",
        &[
            ("FoodMatch", "0.322 31.697 45.169 - 1.613 - - -"),
            ("prototype v3", "0.084 30.859 44.833 1.601 0.830 2.459 11.438 1.015"),
            ("  uncertain kitchens", "0.094 32.062 45.520 1.800 1.986 6.518 11.287 1.022"),
            ("  20 % declined", "0.106 31.60 46.00 - 1.54 - - -"),
        ],
    ),
    (
        "means over days 4 to 9 (144 instances)",
        &[
            ("FoodMatch", "0.607 33.207 49.631 - 2.524 - - -"),
            ("prototype v3", "0.002 32.229 48.676 2.760 1.418 4.385 10.957 1.030"),
            ("  uncertain kitchens", "0.004 34.295 50.559 3.349 3.273 9.172 10.876 1.067"),
        ],
    ),
];

/// Citations of the papers from which the published results in [`OTHERS`] are taken.
pub const CREDIT: &str = "\
Reyes: Reyes, Erera, Savelsbergh, Sahasrabudhe and O'Neil, The Meal Delivery Routing Problem (2018),
  with the number of the table. FoodMatch: our runs of the public code idea-iitd/FoodMatch, which
  rejects orders that would take over 90 minutes. Prototype: the forerunner of this planner.
";

/// Mean minutes from order to door for 24 instances of day 0, solved with all orders known in
/// advance (Yildiz and Savelsbergh 2018, table 9). They are no lower bounds: that model has at most
/// two orders in a bundle, and no courier sets off before an order is placed.
pub const OPTIMA: [(&str, f64); 24] = [
    ("0r50t75s1p100", 28.52),
    ("0r50t75s1p125", 32.46),
    ("0r50t75s2p100", 27.95),
    ("0r50t75s2p125", 32.00),
    ("0r50t100s1p100", 30.91),
    ("0r50t100s1p125", 34.76),
    ("0r50t100s2p100", 29.93),
    ("0r50t100s2p125", 33.86),
    ("0o50t75s1p100", 27.55),
    ("0o50t75s1p125", 31.15),
    ("0o50t75s2p100", 26.83),
    ("0o50t75s2p125", 30.52),
    ("0o50t100s1p100", 29.87),
    ("0o50t100s1p125", 33.51),
    ("0o50t100s2p100", 28.96),
    ("0o50t100s2p125", 32.60),
    ("0o100t75s1p100", 27.48),
    ("0o100t75s1p125", 31.54),
    ("0o100t75s2p100", 27.48),
    ("0o100t75s2p125", 31.31),
    ("0o100t100s1p100", 30.07),
    ("0o100t100s1p125", 32.88),
    ("0o100t100s2p100", 28.58),
    ("0o100t100s2p125", 33.46),
];
