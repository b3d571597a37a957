//! The commands about baskets. Processes send them to each other as JSON: never rename a variant or a field.

use serde::{Deserialize, Serialize};
use types::BasketId;

use super::Part;
use crate::gift_book::CardCommand;
use crate::{Command, DayCommand};

/// For the show or the day that has the part.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PartCommand {
    Hold { basket: BasketId, part: Part },
    Sell { basket: BasketId, part: Part, coin: Option<u32> },
    Release { basket: BasketId, part: Part },
}

/// A step of a basket in any of its journals.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
pub enum BasketCommand {
    Day(DayCommand),
    Part(PartCommand),
    Card(CardCommand),
}

impl From<BasketCommand> for Command {
    fn from(command: BasketCommand) -> Self {
        match command {
            BasketCommand::Day(command) => command.into(),
            BasketCommand::Part(command) => command.into(),
            BasketCommand::Card(command) => command.into(),
        }
    }
}
