//! What a notice gains when it is sent, because no journal of a show has it: the company, the signed code and the poster.

use std::collections::HashMap;

use anyhow::anyhow;
use common::proto::notices::Notice;
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use crate::catalogue::cinemas;
use crate::runtime::app::App;
use crate::sales::tickets::{self, TicketKeys};

/// For one request, which carries each poster once.
#[derive(Default)]
pub(super) struct Enclosures {
    companies: HashMap<String, String>,
    /// Digests by region and film.
    posters: HashMap<(String, String), String>,
}

impl Enclosures {
    pub async fn add_to(&mut self, app: &App, notice: &mut Notice) -> anyhow::Result<()> {
        let Some(details) = &mut notice.details else { return Ok(()) };
        if let Some(shop) = &mut details.shop {
            if !self.companies.contains_key(&shop.cinema_id) {
                // A region without a copy of the cinema still sends the notice.
                let company = cinemas::company_of(app, shop.cinema_id.parse()?).await;
                self.companies.insert(
                    shop.cinema_id.clone(),
                    company.ok().flatten().map(|id| id.to_string()).unwrap_or_default(),
                );
            }
            shop.company_id.clone_from(&self.companies[&shop.cinema_id]);
        }
        details.ticket.take_if(|_| !app.config.tickets_in_mails && !notice.user_id.is_empty());
        let Some(ticket) = &mut details.ticket else { return Ok(()) };
        ticket.code = app.state::<TicketKeys>().group_code(
            notice.reservation_id.parse()?,
            notice.seats.len(),
            ticket.edition.try_into()?,
        );
        let film = (ticket.home.clone(), ticket.movie_id.clone());
        if let Some(digest) = self.posters.get(&film) {
            ticket.poster_digest.clone_from(digest);
            return Ok(());
        }
        let poster = tickets::poster(app, &film.0.parse()?, film.1.parse()?).await;
        if let Some(poster) = poster.map_err(|problem| anyhow!(problem.detail))? {
            ticket.poster_digest = HEXLOWER.encode(&Sha256::digest(&poster.jpeg));
            ticket.poster = poster.jpeg.clone().into();
        }
        self.posters.insert(film, ticket.poster_digest.clone());
        Ok(())
    }
}
