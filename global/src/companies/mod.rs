//! The companies that own cinemas, and their shops. Which cinemas a company has is known only to regions.
//!
//! Invariant: no company is ever deleted, and every change raises the version of the set that the feed sends.

pub mod cinemas;
pub mod handlers;
pub mod problems;
pub mod shop;
pub mod store;
pub mod subscribers;

use common::{CompanyId, FieldError, text};
use jiff::Timestamp;
use serde::Serialize;

/// With the limits of [`Facts`], all companies fit into one message of the feed.
pub const MAX_COMPANIES: i64 = 1_000;

/// A company that runs cinemas.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub struct Company {
    pub id: CompanyId,
    #[serde(flatten)]
    pub facts: Facts,
    pub created_at: Timestamp,
    /// Increases with every change; the `ETag` is derived from it.
    pub version: i64,
}

/// What can be changed about a company. Unknown values are `null`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[schema(as = CompanyFacts)]
pub struct Facts {
    #[schema(example = "Northern Lights")]
    pub name: String,
    pub legal_name: Option<String>,
    pub address: Option<String>,
    pub tax_number: Option<String>,
    pub contact_email: Option<String>,
    /// Whether the roles in this company apply only to accounts with a second factor.
    pub requires_second_factor: bool,
}

impl Facts {
    /// The form in which they are stored. A blank text is an unknown value.
    fn normalized(self) -> Self {
        let clean = |value: Option<String>| value.as_deref().map(text::clean).filter(|text| !text.is_empty());
        Self {
            name: text::clean(&self.name),
            legal_name: clean(self.legal_name),
            address: clean(self.address),
            tax_number: clean(self.tax_number),
            contact_email: clean(self.contact_email).as_deref().map(common::email::canonical),
            requires_second_factor: self.requires_second_factor,
        }
    }

    pub fn errors(&self) -> Vec<FieldError> {
        let lines = [
            ("name", Some(&self.name), 100),
            ("legal_name", self.legal_name.as_ref(), 200),
            ("address", self.address.as_ref(), 300),
            ("tax_number", self.tax_number.as_ref(), 40),
        ];
        let invalid = lines.into_iter().filter(|(_, value, most)| {
            value.is_some_and(|value| !text::is_within(value, *most) || text::has_control(value))
        });
        let errors = invalid.map(|(field, _, most)| FieldError {
            field: field.into(),
            message: format!("must be one line of 1 to {most} characters"),
        });
        let email = self.contact_email.as_deref().and_then(common::person_fields::email);
        errors.chain(email.map(|error| FieldError { field: "contact_email".into(), ..error })).collect()
    }

    /// The audit log has no personal data, and a sole trader's legal data are such. So it gets only the names of those
    /// that differ from `before`.
    pub fn for_audit(&self, before: &Self) -> serde_json::Value {
        let fields = [
            ("name", self.name != before.name),
            ("legal_name", self.legal_name != before.legal_name),
            ("address", self.address != before.address),
            ("tax_number", self.tax_number != before.tax_number),
            ("contact_email", self.contact_email != before.contact_email),
            ("requires_second_factor", self.requires_second_factor != before.requires_second_factor),
        ];
        let changed: Vec<&str> =
            fields.iter().filter(|(_, differs)| *differs).map(|(name, _)| *name).collect();
        serde_json::json!({
            "name": self.name, "requires_second_factor": self.requires_second_factor, "changed": changed,
        })
    }
}
