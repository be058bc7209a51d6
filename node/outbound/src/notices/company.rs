//! Names the company in messages, and writes the e-mail that confirms an order. All is plain text.

use super::OutgoingMessage;
use super::labels::Label;
use super::people::People;
use super::placeholders::written;
use crate::languages::Wording;
use crate::links::{OrderLink, decision_url};
use api::apps::LEGAL;
use api::texts::one_line;
use domain::city::Seller;
use domain::company::{Company, CompanyDetails};
use domain::money::Money;
use domain::notice::{Channel, Notice, NoticeKind};
use domain::order::Order;
use domain::payout::CompanyName;
use domain::pricing::Receipt;
use domain::restaurant::Restaurant;
use std::sync::Arc;

/// Lists the company's name, address, VAT id and support contact, as far as they are set.
pub fn company_lines(details: &CompanyDetails, language: &Wording) -> String {
    let labelled = |label: &str, text: &str| match text {
        "" => String::new(),
        text => format!("{label}: {text}"),
    };
    let name = if details.legal_name.is_empty() { &details.brand } else { &details.legal_name };
    let vat_id =
        labelled(language.tax_number_name.unwrap_or(Label::VatId.text(language)), &details.vat_id);
    let support = joined(&[&details.support_phone, &details.support_email], ", ");
    joined(
        &[name, &details.address, &vat_id, &labelled(Label::Support.text(language), &support)],
        "\n",
    )
}

/// Names the company that sells an order's food, as its receipt will.
fn seller_lines(restaurant: &Restaurant, order: &Order, language: &Wording) -> String {
    let (CompanyName { legal_name, vat_id }, address) = restaurant.company(order.payee_id());
    let (brand, address) = (one_line(&restaurant.profile.name), one_line(address));
    let details = CompanyDetails { brand, legal_name, address, vat_id, ..Default::default() };
    company_lines(&details, language)
}

/// Joins the texts that are not empty.
fn joined(texts: &[&str], between: &str) -> String {
    texts.iter().copied().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(between)
}

impl OutgoingMessage {
    /// Adds the sender: the brand to the title and to a text message, the company to an e-mail.
    #[must_use]
    pub fn signed(mut self, company: Option<&Company>) -> Self {
        let Some(Company { details, .. }) = company else { return self };
        let brand = one_line(&details.brand);
        self.title = joined(&[&brand, &self.title], ": ");
        self.text = match self.channel {
            Channel::Email => {
                joined(&[&self.text, &company_lines(details, &self.language)], "\n\n")
            }
            Channel::Sms => joined(&[&self.text, &brand], "\n"),
            Channel::Push | Channel::Voice => self.text,
        };
        self
    }
}

impl People<'_> {
    /// Signs a message. The confirmation of an order also gets its receipt and its links.
    pub(super) fn completed(
        &self,
        notice: &Notice,
        mut message: OutgoingMessage,
        language: &Wording,
    ) -> Result<OutgoingMessage, storage::Error> {
        let (url, city) = (self.facts.public_url(), &self.facts.slug);
        if let (NoticeKind::OrderDelivered, Channel::Email, Some(id)) =
            (notice.kind, message.channel, notice.about.order_id)
        {
            for (label, page) in [(Label::Receipt, ""), (Label::Rating, "/rate")] {
                let link = format!("{url}/app/order/{id}{page}?city={city}");
                message.text = format!("{}\n\n{}:\n{link}", message.text, label.text(language));
            }
        }
        if let Some(id) = notice.about.order_id.filter(|_| notice.kind.has_guest_link()) {
            message.text =
                format!("{} {}", message.text, OrderLink::Tracking.url(self.facts, self.vault, id));
        }
        if let Some(id) = notice.about.decision_id.filter(|_| message.web_push.is_none()) {
            message.text = format!("{} {}", message.text, decision_url(self.facts, self.vault, id));
        }
        let confirmed = notice.about.order_id.filter(|_| notice.kind == NoticeKind::OrderConfirmed);
        let Some(order) = confirmed.map(|id| self.view.order(id)).transpose()?.flatten() else {
            let company = self.view.company()?;
            let has_brand = company.as_ref().is_some_and(|it| !it.details.brand.is_empty());
            if has_brand && message.title == self.facts.slug {
                message.title.clear();
            }
            return Ok(message.signed(company.as_deref()));
        };
        let company = self.company_of(&order)?.unwrap_or_default();
        let your_order = format!("{} {}", Label::YourOrder.text(language), order.id.number());
        let brand = one_line(&company.details.brand);
        message.title = joined(&[&brand, &format!("{your_order} · {}", message.title)], ": ");
        let receipt = receipt_lines(order.placed_receipt(), &self.facts.currency, language);
        let mut blocks = vec![message.text, receipt];
        let mut add = |label: Label, text: String| {
            if !text.is_empty() {
                blocks.push(format!("{}:\n{text}", label.text(language)));
            }
        };
        add(Label::YourOrder, format!("{url}/app/order/{}?city={city}", order.id));
        if let Some(restaurant) = self.view.restaurant(order.restaurant_id)? {
            let profile = &restaurant.profile;
            add(Label::Restaurant, joined(&[&one_line(&profile.name), &profile.address], "\n"));
            if order.seller() == Seller::Restaurant {
                add(Label::Seller, seller_lines(&restaurant, &order, language));
            }
        }
        let role = if order.seller() == Seller::Platform { Label::Seller } else { Label::Platform };
        add(role, company_lines(&company.details, language));
        let query = format!("city={city}&lang={}&version={}", language.tag(), company.version);
        for page in &company.pages {
            add(Label::of_page(*page), format!("{url}{LEGAL}/{}?{query}", page.name()));
        }
        message.text = blocks.join("\n\n");
        Ok(message)
    }

    /// Loads the company as it was when the order was placed.
    fn company_of(&self, order: &Order) -> Result<Option<Arc<Company>>, storage::Error> {
        let Some(version) = order.company_version else { return Ok(None) };
        match self.view.company()?.filter(|company| company.version == version) {
            Some(company) => Ok(Some(company)),
            None => Ok(self.view.company_version(version)?.map(|old| Arc::new(old.summary()))),
        }
    }
}

fn receipt_lines(receipt: &Receipt, currency: &str, language: &Wording) -> String {
    let money = |amount| written(amount, currency, language);
    let mut lines = Vec::new();
    for line in &receipt.lines {
        lines.push(format!("{} × {}: {}", line.quantity, one_line(&line.title), money(line.total)));
        for option in &line.options {
            lines.push(format!("    {} × {}", option.quantity, one_line(&option.title)));
        }
    }
    for (label, amount) in [
        (Label::Delivery, receipt.delivery_fee),
        (Label::Service, receipt.service_fee),
        (Label::SmallOrder, receipt.small_order_fee),
        (Label::Bag, receipt.bag_fee),
        (Label::Discount, Money(-receipt.discount.0 - receipt.delivery_discount.0)),
        (Label::Tax, receipt.tax_added),
        (Label::Tip, receipt.tip),
        (Label::Total, receipt.total),
        (Label::TaxIncluded, receipt.tax_included),
    ] {
        if amount != Money::ZERO || label == Label::Total {
            lines.push(format!("{}: {}", label.text(language), money(amount)));
        }
    }
    lines.join("\n")
}
