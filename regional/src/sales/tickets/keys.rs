//! The keys that sign and verify tickets, and the claims of a ticket's token.

use common::authz::device::{self, DeviceClaims};
use common::authz::jwt::{Jwk, JwkSet, Keys, SigningKey};
use common::authz::{Claims, region_token};
use common::proto::registry::TicketKey;
use common::seal::SealingKey;
use common::{ReservationId, ShowId, TicketId};
use deadpool_postgres::Pool;
use raft::client::RegistryView;
use ring::signature::Ed25519KeyPair;
use serde::{Deserialize, Serialize};

use super::short_code::{self, Subject};

/// The platform version from which every region reads short codes.
pub const SHORT_CODES: u32 = 3;
const TYPE: &str = "ticket+jwt";
const AUDIENCE: &str = "marquee-ticket";
/// The context for which the ticket key is encrypted.
pub(crate) const CONTEXT: &str = "ticket-key";

/// The claims of a ticket's token. They contain no name and no price, so a lost ticket reveals only a seat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
pub struct TicketClaims {
    pub iss: String,
    pub aud: String,
    /// The ticket.
    pub sub: TicketId,
    pub show: ShowId,
    pub seat: String,
}

pub struct TicketKeys {
    issuer: String,
    own: SigningKey,
    /// The same key, for short codes.
    pair: Ed25519KeyPair,
    view: RegistryView,
}

impl TicketKeys {
    pub fn new(issuer: String, own: SigningKey, view: RegistryView) -> Self {
        let pair = Ed25519KeyPair::from_pkcs8(own.pkcs8()).expect("`SigningKey` has parsed it");
        Self { issuer, own, pair, view }
    }

    /// The token of a ticket. It is the same each time.
    pub fn token(&self, ticket: TicketId, seat: &str) -> String {
        let claims = TicketClaims {
            iss: self.issuer.clone(),
            aud: AUDIENCE.to_owned(),
            sub: ticket,
            show: ticket.show(),
            seat: seat.to_owned(),
        };
        self.own.sign(TYPE, &claims)
    }

    /// The access token of a till or a scanner.
    pub fn device_token(&self, claims: &DeviceClaims) -> String {
        self.own.sign(device::TYPE, claims)
    }

    /// The access token of a guest of this region.
    pub fn guest_token(&self, claims: &Claims) -> String {
        self.own.sign(region_token::TYPE, claims)
    }

    /// The short code of a ticket; its token while a region may be unable to read that.
    pub fn short_code(&self, ticket: TicketId, seat: &str) -> String {
        if self.view.version() < SHORT_CODES {
            return self.token(ticket, seat);
        }
        short_code::of_ticket(&self.pair, ticket, seat)
    }

    pub fn group_code(&self, reservation: ReservationId, tickets: usize, edition: u8) -> String {
        short_code::of_group(&self.pair, reservation, tickets, edition)
    }

    /// What a token or a short code names, if a region of this platform has signed it.
    pub fn verify(&self, text: &str) -> Option<Subject> {
        if !text.contains('.') {
            return short_code::verify(text, &self.public_keys());
        }
        let claims: TicketClaims =
            Keys::from_jwks(&self.public()).verify(text, TYPE, &self.issuer, AUDIENCE).ok()?;
        Some(Subject::Ticket(claims.sub))
    }

    /// The public keys of all regions, for scanners that work offline.
    pub fn public(&self) -> JwkSet {
        JwkSet { keys: self.public_keys().iter().map(Jwk::ed25519).collect() }
    }

    fn public_keys(&self) -> Vec<[u8; 32]> {
        let mut keys = vec![*self.own.public()];
        for key in self.view.regions().into_iter().flat_map(|region| region.ticket_keys) {
            if let Ok(public) = <[u8; 32]>::try_from(key.public_key.as_slice())
                && !keys.contains(&public)
            {
                keys.push(public);
            }
        }
        keys
    }
}

/// This region's signing key, which all its processes share. It is created at the first start.
pub async fn own_key(pool: &Pool, sealing: &SealingKey) -> anyhow::Result<SigningKey> {
    let select = "SELECT sealed FROM ticket_keys ORDER BY created_at, kid LIMIT 1";
    let client = pool.get().await?;
    if client.query_opt(select, &[]).await?.is_none() {
        let key = SigningKey::generate();
        let insert = "INSERT INTO ticket_keys (kid, sealed) VALUES ($1, $2)";
        client.execute(insert, &[&key.kid(), &sealing.seal(CONTEXT, key.pkcs8())]).await?;
    }
    // Two processes may both have created a key. Both use the older one.
    let sealed: Vec<u8> = client.query_one(select, &[]).await?.get(0);
    Ok(SigningKey::from_pkcs8(&sealing.open(CONTEXT, &sealed)?)?)
}

/// The public key as the registry stores it.
pub fn announced(key: &SigningKey) -> TicketKey {
    TicketKey { kid: key.kid().to_owned(), public_key: key.public().to_vec().into() }
}
