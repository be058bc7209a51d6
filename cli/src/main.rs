//! `fdctl`: command line tool for operators of a city.
//!
//! Commands consist of a noun and a verb, such as `fdctl node list`. Data goes to stdout, as a
//! table for people or as JSON with `--json`. All other output goes to stderr. The tool uses the
//! same public API as the apps and can talk to any node, because nodes forward requests to the
//! leader.

mod account;
mod audit;
mod backup;
mod ban;
mod books;
mod cities;
mod city;
mod claim;
mod cold;
mod command_tree;
mod company;
mod config;
mod coupon;
mod courier;
mod decision;
mod delivery;
mod doctor;
#[cfg(test)]
mod every_command;
mod feed;
mod fraud;
mod key;
mod ledger;
mod login;
mod map;
mod menu;
mod menu_sample;
mod node;
mod notice;
mod order;
mod osm;
mod payments;
mod quality;
mod recovery;
mod requests;
mod restaurant;
mod review;
mod role;
mod search;
mod service;
mod shifts;
mod shop;
mod terminal;
mod terms;
mod webhook;

use api::terms::{CountryTerms, DayStart, Policy, Settings};
use requests::{connection, everywhere, members, request_key};
use terminal::{amount, city_time, exit, files, listing, output, word};

use api::texts::shown_lines;
use api::version::VERSION;
use clap::{ArgMatches, CommandFactory, FromArgMatches, Parser};
use connection::GlobalOptions;
use exit::Exit;
use output::Output;
use std::process::ExitCode;

/// Manages a food-delivery city.
///
/// Exit codes: 0 success, 1 refused or failed, 2 wrong command line, 3 result unknown (no node
/// answered in time; repeating the command is safe).
///
/// Authentication: run `fdctl login`; or keep FD_LOGIN and FD_PASSWORD set, which log in once for
/// many calls; or set FD_TOKEN to an access token. They are sent only to the URLs in --url or
/// FD_URL. A second factor is asked for in a terminal, or read from FD_SECOND_FACTOR.
#[derive(Debug, Parser)]
#[command(name = "fdctl", version = VERSION, propagate_version = true)]
#[command(subcommand_required = true)]
struct CommandLine {
    #[command(flatten)]
    global: GlobalOptions,
    #[command(subcommand)]
    noun: Noun,
}

#[derive(Debug, clap::Subcommand)]
enum Noun {
    /// Log in at --url and store the login for later commands, in all cities of a directory
    Login(login::LogIn),
    /// Log out of the cities at --url
    Logout,
    Doctor(doctor::Doctor),
    #[command(subcommand)]
    City(city::Command),
    #[command(subcommand)]
    Company(company::Command),
    #[command(subcommand)]
    Service(service::Command),
    #[command(subcommand)]
    Node(node::Command),
    #[command(subcommand)]
    Backup(backup::Command),
    #[command(subcommand)]
    Cold(cold::Command),
    #[command(subcommand)]
    Order(order::Command),
    #[command(subcommand)]
    Claim(claim::Command),
    #[command(subcommand)]
    Review(review::Command),
    #[command(subcommand)]
    Decision(decision::Command),
    #[command(subcommand)]
    Notice(notice::Command),
    #[command(subcommand)]
    Payments(payments::Command),
    #[command(subcommand)]
    Ledger(ledger::Command),
    /// Show sales, refunds, margin, tax and delivery times, by default of the last 7 days
    Report(books::report::ReportArgs),
    /// Pay restaurants and couriers in runs, and set their bank accounts
    #[command(subcommand)]
    Payout(books::payout::Command),
    /// List and save receipts, credit notes, commission invoices and statements
    #[command(subcommand)]
    Paper(books::paper::Command),
    /// Choose who sells the food, whether the city takes cash, and single commissions
    #[command(subcommand)]
    Selling(books::selling::Command),
    #[command(subcommand)]
    Restaurant(restaurant::Command),
    #[command(subcommand)]
    Menu(menu::Command),
    #[command(subcommand)]
    Map(map::Command),
    #[command(subcommand)]
    Courier(courier::Command),
    #[command(subcommand)]
    Delivery(delivery::Command),
    #[command(subcommand)]
    Account(account::Command),
    #[command(subcommand)]
    Audit(audit::Command),
    #[command(subcommand)]
    Ban(ban::Command),
    #[command(subcommand)]
    Fraud(fraud::Command),
    #[command(subcommand)]
    Quality(quality::Command),
    #[command(subcommand)]
    Role(role::Command),
    #[command(subcommand)]
    Search(search::Command),
    #[command(subcommand)]
    Key(key::Command),
    /// Couriers on request, and the settings, tariff and debt of a shop
    #[command(subcommand)]
    Shop(shop::Command),
    #[command(subcommand)]
    Coupon(coupon::Command),
    #[command(subcommand)]
    Webhook(webhook::Command),
    #[command(subcommand)]
    Zone(terms::Zone),
    /// Show or replace the fees for delivery, service, bags and small orders
    #[command(subcommand)]
    Fees(terms::SectionCommand),
    /// Show or replace the city's tax rates
    #[command(subcommand)]
    Tax(terms::Tax),
    #[command(subcommand)]
    Holiday(terms::Holiday),
    /// Show or replace the city's time limits, commission and courier pay
    #[command(subcommand)]
    Settings(terms::SectionCommand),
    /// Show or replace the city's limits for late orders, refunds and tips
    #[command(subcommand)]
    Policy(terms::SectionCommand),
    /// Show or replace the hour at which the city's day begins in reports
    #[command(subcommand)]
    DayStart(terms::SectionCommand),
    /// Show or replace the city's ages for alcohol, and the form of its papers
    #[command(subcommand)]
    Country(terms::SectionCommand),
    /// Show or replace the city's settings for deliveries, with the load and range of vehicles
    #[command(subcommand)]
    Dispatch(terms::SectionCommand),
    #[command(subcommand)]
    Feed(feed::Command),
    #[command(subcommand)]
    Config(config::Command),
    /// Print a completion script for your shell, for example with `fdctl completions bash`
    Completions {
        /// Name of the shell
        shell: clap_complete::Shell,
    },
    /// Print all commands and options as JSON, to compare releases
    #[command(hide = true)]
    CommandTree,
}

fn main() -> ExitCode {
    // clap exits with 2 if the command line is invalid, and with 0 after `--help`.
    let exit = match run(&CommandLine::command().get_matches()) {
        Ok(exit) => exit,
        Err(error) => {
            let mut message = format!("{error:#}");
            if error.is::<api::client::CallError>() {
                message = city_time::in_message(&message, city_time::zone);
            }
            eprintln!("fdctl: {}", shown_lines(&message));
            if let Some(advice) = exit::advice(&error) {
                eprintln!("{advice}");
            }
            Exit::of(&error)
        }
    };
    exit.into()
}

fn run(line: &ArgMatches) -> anyhow::Result<Exit> {
    let CommandLine { global, noun } = CommandLine::from_arg_matches(line)?;
    let global = global.with_intent(cities::Intent::of(line)?);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        let exit = Box::pin(obey(noun, &global)).await;
        global.end().await;
        exit
    })
}

async fn obey(noun: Noun, global: &GlobalOptions) -> anyhow::Result<Exit> {
    match noun {
        Noun::Login(command) => login::log_in(command, global).await,
        Noun::Logout => login::log_out(global).await,
        Noun::Doctor(command) => doctor::run(command, global).await,
        Noun::City(command) => city::run(command, global).await,
        Noun::Company(command) => company::run(command, global).await,
        Noun::Service(command) => service::run(command, global).await,
        Noun::Node(command) => node::run(command, global).await,
        Noun::Backup(command) => backup::run(command, global).await,
        Noun::Cold(command) => cold::run(command, global).await,
        Noun::Order(command) => order::run(command, global).await,
        Noun::Claim(command) => claim::run(command, global).await,
        Noun::Decision(command) => decision::run(command, global).await,
        Noun::Review(command) => review::run(command, global).await,
        Noun::Notice(command) => notice::run(command, global).await,
        Noun::Payments(command) => payments::run(command, global).await,
        Noun::Ledger(command) => ledger::run(command, global).await,
        Noun::Restaurant(command) => restaurant::run(command, global).await,
        Noun::Menu(command) => menu::run(command, global).await,
        Noun::Map(command) => map::run(command, global).await,
        Noun::Courier(command) => courier::run(command, global).await,
        Noun::Delivery(command) => delivery::run(command, global).await,
        Noun::Account(command) => account::run(command, global).await,
        Noun::Audit(command) => audit::run(command, global).await,
        Noun::Fraud(command) => fraud::run(command, global).await,
        Noun::Ban(command) => ban::run(command, global).await,
        Noun::Quality(command) => quality::run(command, global).await,
        Noun::Role(command) => role::run(command, global).await,
        Noun::Search(command) => search::run(command, global).await,
        Noun::Shop(command) => shop::run(command, global).await,
        Noun::Key(command) => key::run(command, global).await,
        Noun::Coupon(command) => coupon::run(command, global).await,
        Noun::Webhook(command) => webhook::run(command, global).await,
        Noun::Zone(command) => terms::zone(command, global).await,
        Noun::Fees(command) => terms::fees(command, global).await,
        Noun::Tax(command) => terms::tax(command, global).await,
        Noun::Holiday(command) => terms::holiday(command, global).await,
        Noun::Settings(it) => terms::section::<Settings>("/v1/admin/settings", it, global).await,
        Noun::Report(args) => books::report::run(args, global).await,
        Noun::Payout(command) => books::payout::run(command, global).await,
        Noun::Paper(command) => books::paper::run(command, global).await,
        Noun::Selling(command) => books::selling::run(command, global).await,
        Noun::Policy(command) => {
            terms::section::<Policy>("/v1/admin/policy", command, global).await
        }
        Noun::Country(it) => terms::section::<CountryTerms>("/v1/admin/country", it, global).await,
        Noun::DayStart(it) => terms::section::<DayStart>("/v1/admin/day-start", it, global).await,
        Noun::Dispatch(command) => terms::dispatch(command, global).await,
        Noun::Feed(command) => feed::run(command, global).await,
        Noun::Config(command) => config::run(command, global.output()),
        Noun::Completions { shell } => completions(shell, global.output()),
        Noun::CommandTree => command_tree::print(CommandLine::command(), global.output()),
    }
}

fn completions(shell: clap_complete::Shell, output: Output) -> anyhow::Result<Exit> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut CommandLine::command(), "fdctl", &mut script);
    output.text(&String::from_utf8_lossy(&script))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_line_definition_is_valid() {
        CommandLine::command().debug_assert();
    }

    #[test]
    fn alerts_name_only_commands_that_exist() {
        let texts = include_str!("../../ops/fd.rules.yml").split('`').skip(1).step_by(2);
        let lines = texts.map(|text| text.split_whitespace().collect::<Vec<_>>());
        let lines: Vec<_> = lines.filter(|words| words.first() == Some(&"fdctl")).collect();
        assert!(lines.len() > 8, "{lines:?}");
        let root = CommandLine::command();
        for words in lines {
            let found =
                words[1..].iter().try_fold(&root, |above, word| match word.strip_prefix("--") {
                    Some(flag) => {
                        above.get_arguments().any(|it| it.get_long() == Some(flag)).then_some(above)
                    }
                    None => above.find_subcommand(word),
                });
            assert!(found.is_some_and(|command| !command.has_subcommands()), "{words:?}");
        }
    }

    #[test]
    fn example_command_lines_parse() {
        let good = [
            "city status --json",
            "city level",
            "city level raise",
            "city level hold",
            "city level release",
            "city open",
            "backup status",
            "cold run --older-than 90d",
            "cold sql --for spark --at s3://a/b --at /srv/c",
            "backup create --to city.tar --config node1.toml",
            "backup verify --config node1.toml --full",
            "backup restore --config node1.toml --at 2026-03-02T11:30:00Z",
            "backup drill --config node1.toml --scratch /tmp/x --from s3://a/b",
            "node add --id 4 --raft-addr 10.0.0.4:9080 --http-addr 10.0.0.4:8080",
            "node transfer-leader",
            "node remove 3 --yes",
            "node snapshot",
            "node snapshot 2",
            "order list --state placed,accepted --limit 5 --url http://a:1,http://b:1",
            "order cancel ord_00000000000000000000000000 --reason too_slow",
            "restaurant import x.osm.pbf --dry-run --bbox -8.63,41.12,-8.59,41.16",
            "menu import carta.xlsx",
            "menu import carta.csv --restaurant res_00000000000000000000000000 --dry-run --json",
            "menu import - --language pt-BR --currency usd --sheet Carta --leave-out",
            "map make porto.osm.pbf --out porto.map --bbox -8.63,41.12,-8.59,41.16",
            "map roads porto.osm.pbf --out porto.roads --bbox -8.63,41.12,-8.59,41.16 --check",
            "map build porto.osm.pbf",
            "audit verify --file chain.ndjson",
            "audit find --command erase_person --actor system",
            "account find ana@example.org",
            "account clear-debt acc_00000000000000000000000000 --amount 13.20 --how paid --reason x",
            "courier approve cou_00000000000000000000000000",
            "delivery unassign ord_00000000000000000000000000 --reason x",
            "delivery direct dlv_00000000000000000000000000 disposed --reason x",
            "settings show --json",
            "policy show",
            "dispatch show",
            "restaurant import --sample",
            "account ban acc_00000000000000000000000000 --reason x --until 2027-01-01T00:00:00Z",
            "account erase acc_00000000000000000000000000 --reason letter --yes",
            "account export acc_00000000000000000000000000 --reason letter",
            "fraud cases --state open",
            "fraud decide fcs_00000000000000000000000000 deny --reason x",
            "fraud rules",
            "fraud rules rules.json --dry-run",
            "ban list --kind device",
            "quality list --kind courier",
            "search explain ramen --lat 43.5 --lng -5.9",
            "search rebuild",
            "quality show res_00000000000000000000000000",
            "quality action cou_00000000000000000000000000 pause --reason x",
            "ban impose res_00000000000000000000000000 --reason dirt --cancel-open",
            "ban add res_00000000000000000000000000 --reason dirt",
            "ban remove res_00000000000000000000000000 --reason clean",
            "ban lift cmk_00000000000000000000000000 --reason x",
            "ban appeal acc_00000000000000000000000000 --note sorry",
            "key list --restaurant res_00000000000000000000000000 --json",
            "key make till --scopes orders,stock --until 2027-01-01T00:00:00Z",
            "key revoke key_00000000000000000000000000",
            "key add till --scopes orders",
            "key remove key_00000000000000000000000000",
            "role list",
            "role grant acc_00000000000000000000000000 auditor --reason x",
            "role take acc_00000000000000000000000000 --reason x",
            "role add acc_00000000000000000000000000 auditor --reason x",
            "role remove acc_00000000000000000000000000 --reason x",
            "config init somewhere --nodes 3 --city-number 7 --plain",
            "completions zsh",
            "login operator@example.org --url http://a:1",
            "logout",
            "coupon disable cpn_00000000000000000000000000",
            "coupon put - --url http://a:1",
            "coupon add -",
            "coupon remove cpn_00000000000000000000000000",
            "zone put zones.json --dry-run",
            "fees show --json",
            "feed show --from 812.0 --types order.placed,payment.* --limit 5 --json",
            "feed tail --after 812 --restaurant res_00000000000000000000000000",
            "webhook list --restaurant res_00000000000000000000000000",
            "webhook make https://example.org/hook --types order.*,stock.changed --from 812.0",
            "webhook change whk_00000000000000000000000000 --types order.* --on",
            "webhook replay whk_00000000000000000000000000 --event 812.0",
            "webhook rotate whk_00000000000000000000000000 --json",
            "webhook drop whk_00000000000000000000000000",
            "webhook remove whk_00000000000000000000000000",
            "tax put taxes.json",
            "holiday add 2026-12-24",
            "order cancel ord_00000000000000000000000000 --reason operator --fault platform --dry-run",
            "order refund ord_00000000000000000000000000 --amount 5.00 --fault platform --reason cold",
            "order refund ord_00000000000000000000000000 --line 0:1 --line 2:3 --fault courier --reason x --key k",
            "order claims ord_00000000000000000000000000 --json",
            "claim list --state open,contested --limit 5",
            "ledger show --holder platform --json",
            "ledger balances",
            "ledger pay res_00000000000000000000000000 --amount -5.00 --key k",
            "notice list --state failed --json",
            "notice retry ntc_00000000000000000000000000",
            "notice outbox",
            "payments unsettled --json",
            "payments show pay_00000000000000000000000000",
            "payments retry pay_00000000000000000000000000",
            "payments reconcile --since 86400 --dry-run --json",
            "claim settle clm_00000000000000000000000000 --amount 0 --fault customer --reason x",
            "restaurant stock res_00000000000000000000000000",
            "restaurant stock res_00000000000000000000000000 --set ramen=12 --set a=b=hidden --until next_reset",
            "restaurant hours res_00000000000000000000000000 --set hours.json",
            "restaurant closing add res_00000000000000000000000000 2026-12-24 --to 2026-12-26 --open 10:00-14:00",
            "restaurant closing remove res_00000000000000000000000000 cls_00000000000000000000000000",
            "restaurant capacity res_00000000000000000000000000 --orders 10 --dishes 40",
            "restaurant capacity res_00000000000000000000000000 --unbounded",
            "restaurant availability res_00000000000000000000000000",
            "restaurant availability res_00000000000000000000000000 busy --extra-minutes 20",
            "restaurant availability res_00000000000000000000000000 paused --until 2027-01-01T00:00:00Z",
        ];
        for line in good {
            let words = std::iter::once("fdctl").chain(line.split(' '));
            CommandLine::try_parse_from(words).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
        let wrong = [
            "",
            "order show ord_short",
            "order cancel ord_00000000000000000000000000 --reason boredom",
            "restaurant import x.csv",
            "menu import",
            "map make",
            "map make porto.osm.pbf --bbox -8.63,41.12",
            "menu import carta.csv --currency dollars",
            "node add --id 0 --raft-addr a:1 --http-addr b:1",
            "account ban acc_00000000000000000000000000",
            "ban impose ord_00000000000000000000000000 --reason x",
            "fraud rules --dry-run",
            "key make till",
            "key make till --scopes everything",
            "role grant acc_00000000000000000000000000 king --reason x",
            "role take acc_00000000000000000000000000",
            "quality action cou_00000000000000000000000000 fire --reason x",
            "fraud decide fcs_00000000000000000000000000 maybe --reason x",
            "config init somewhere --city-number 0",
            "holiday add 24.12.2026",
            "zone put",
            "feed show --from yesterday",
            "webhook change whk_00000000000000000000000000",
            "webhook change whk_00000000000000000000000000 --on --off",
            "webhook replay whk_00000000000000000000000000",
            "webhook replay whk_00000000000000000000000000 --from 7 --event 812.0",
            "webhook make",
            "audit find --command ErasePerson",
            "audit find --actor operator",
            "order list --state plcaed",
            "restaurant import",
            "restaurant import x.ndjson --sample",
            "claim settle clm_00000000000000000000000000 --amount six --fault platform --reason x",
            "order refund ord_00000000000000000000000000 --fault platform --reason x",
            "order refund ord_00000000000000000000000000 --amount 0 --fault platform --reason x",
            "order refund ord_00000000000000000000000000 --amount 5 --line 0:1 --fault platform --reason x",
            "order refund ord_00000000000000000000000000 --line 0 --fault platform --reason x",
            "order refund ord_00000000000000000000000000 --amount 5 --fault nobody --reason x",
            "claim list --state closed",
            "notice list --state sent",
            "notice retry",
            "payments show ord_00000000000000000000000000",
            "payments reconcile --since 0",
            "claim settle clm_00000000000000000000000000 --amount -1 --fault platform --reason x",
            "restaurant stock res_00000000000000000000000000 --until next_reset",
            "restaurant stock res_00000000000000000000000000 --set ramen",
            "restaurant closing add res_00000000000000000000000000 2026-12-24 --open noon",
            "restaurant capacity res_00000000000000000000000000",
            "restaurant capacity res_00000000000000000000000000 --unbounded --orders 1",
            "restaurant availability res_00000000000000000000000000 busy",
            "restaurant availability res_00000000000000000000000000 --no-pickup",
        ];
        for line in wrong {
            let words = std::iter::once("fdctl").chain(line.split(' ').filter(|w| !w.is_empty()));
            assert!(CommandLine::try_parse_from(words).is_err(), "{line}");
        }
    }
}
