//! How numbers, texts, ids and containers are written in a snapshot.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::num::{NonZeroI64, NonZeroU32};
use std::ops::Range;
use std::sync::Arc;

use jiff::Timestamp;
use thin_vec::ThinVec;
use types::{
    BookId, Currency, GiftCodeId, JournalBound, JournalId, PaymentId, RecordsId, RedemptionId, RefundId,
    ReservationId, UserId,
};
use uuid::Uuid;

use super::{Pack, Reader, Writer};
use crate::exchange::TradeIn;
use crate::{Created, Seller, Terms};

impl Writer {
    fn sized(&mut self, bytes: &[u8]) {
        bytes.len().pack(self);
        self.bytes.extend_from_slice(bytes);
    }

    fn list<'a, T: Pack + 'a>(&mut self, items: impl ExactSizeIterator<Item = &'a T>) {
        items.len().pack(self);
        items.for_each(|item| item.pack(self));
    }
}

impl<'a> Reader<'a> {
    /// A number of items. Each takes at least a byte, which limits what a damaged number can allocate.
    fn count(&mut self) -> Option<usize> {
        usize::unpack(self).filter(|count| *count <= self.rest.len())
    }

    fn sized(&mut self) -> Option<&'a [u8]> {
        let count = self.count()?;
        self.rest.split_off(..count)
    }

    fn text(&mut self) -> Option<&'a str> {
        std::str::from_utf8(self.sized()?).ok()
    }
}

impl Pack for u8 {
    fn pack(&self, writer: &mut Writer) {
        writer.bytes.push(*self);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let [first, rest @ ..] = reader.rest else { return None };
        reader.rest = rest;
        Some(*first)
    }
}

impl<const N: usize> Pack for [u8; N] {
    fn pack(&self, writer: &mut Writer) {
        writer.bytes.extend_from_slice(self);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let (bytes, rest) = reader.rest.split_first_chunk()?;
        reader.rest = rest;
        Some(*bytes)
    }
}

/// LEB128: seven bits in each byte, the lowest first.
impl Pack for u64 {
    fn pack(&self, writer: &mut Writer) {
        let mut rest = *self;
        while rest >= 0x80 {
            writer.bytes.push(rest as u8 | 0x80);
            rest >>= 7;
        }
        writer.bytes.push(rest as u8);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let (mut number, mut shift) = (0, 0);
        while shift < Self::BITS {
            let byte = u8::unpack(reader)?;
            number |= Self::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Some(number);
            }
            shift += 7;
        }
        None
    }
}

/// Writes a type as another one: `type as stored: conversion, conversion back`.
macro_rules! converted {
    ($($name:ty as $stored:ty: $to:expr, $from:expr;)*) => {$(
        impl Pack for $name {
            fn pack(&self, writer: &mut Writer) {
                let to: fn(&Self) -> $stored = $to;
                to(self).pack(writer);
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                <$stored>::unpack(reader).and_then($from)
            }
        }
    )*};
}

converted! {
    bool as u8: |flag| u8::from(*flag), |byte| (byte < 2).then_some(byte == 1);
    u16 as u64: |n| u64::from(*n), |n| n.try_into().ok();
    u32 as u64: |n| u64::from(*n), |n| n.try_into().ok();
    usize as u64: |n| *n as u64, |n| n.try_into().ok();
    // The sign is the lowest bit, so that small negative numbers are short too.
    i64 as u64: |n| ((n << 1) ^ (n >> 63)).cast_unsigned(), |n| Some((n >> 1).cast_signed() ^ -(n & 1).cast_signed());
    i32 as i64: |n| i64::from(*n), |n| n.try_into().ok();
    f32 as [u8; 4]: |n| n.to_le_bytes(), |bytes| Some(f32::from_le_bytes(bytes));
    NonZeroU32 as u32: |n| n.get(), NonZeroU32::new;
    NonZeroI64 as [u8; 8]: |n| n.get().to_le_bytes(), |bytes| NonZeroI64::new(i64::from_le_bytes(bytes));
    Range<u32> as (u32, u32): |range| (range.start, range.end), |(start, end)| Some(start..end);
    Timestamp as (i64, i32): |at| (at.as_second(), at.subsec_nanosecond()), |(secs, nanos)| Timestamp::new(secs, nanos).ok();
    Currency as String: Currency::to_string, |code| code.parse().ok();
    UserId as [u8; 16]: |id| id.0.into_bytes(), |bytes| Some(UserId(Uuid::from_bytes(bytes)));
    JournalId as [u8; 16]: |id| id.0.into_bytes(), |bytes| Some(JournalId(Uuid::from_bytes(bytes)));
    BookId as JournalId: |id| (*id).into(), |id| Some(BookId::unchecked(id));
    RecordsId as JournalId: |id| (*id).into(), |id| Some(RecordsId::unchecked(id));
    [Option<u32>; 2] as (Option<u32>, Option<u32>): |pair| (*pair).into(), |pair| Some(pair.into());
}

macro_rules! journal_bound {
    ($($name:ty),*) => {
        converted! {$(
            $name as (JournalId, [u8; 10]): |id| (id.journal(), id.own()), |(journal, own)| Some(Self::within(journal, own));
        )*}
    };
}

journal_bound!(types::BasketId, GiftCodeId, PaymentId, RedemptionId, RefundId, ReservationId);

/// Large types of the journal, of which a state has few, keep the form that they have there.
macro_rules! as_in_the_journal {
    ($($name:ty),*) => {$(
        impl Pack for $name {
            fn pack(&self, writer: &mut Writer) {
                writer.sized(&serde_json::to_vec(self).expect("the journal's types are serializable"));
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                serde_json::from_slice(reader.sized()?).ok()
            }
        }
    )*};
}

as_in_the_journal!(crate::baskets::Basket, crate::gift_orders::GiftOrder, Created, Seller, Terms, TradeIn);
as_in_the_journal!(crate::Heading, types::CinemaId, types::RegionName);

macro_rules! texts {
    ($($name:ty),*) => {$(
        impl Pack for $name {
            fn pack(&self, writer: &mut Writer) {
                writer.sized(self.as_bytes());
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                reader.text().map(Self::from)
            }
        }
    )*};
}

texts!(String, Box<str>);

/// Lists get their exact capacity, so that a restored state takes no more memory than a folded one.
macro_rules! lists {
    ($($name:ident),*) => {$(
        impl<T: Pack> Pack for $name<T> {
            fn pack(&self, writer: &mut Writer) {
                writer.list(self.iter());
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                let count = reader.count()?;
                let mut list = Self::with_capacity(count);
                for _ in 0..count {
                    list.push(T::unpack(reader)?);
                }
                Some(list)
            }
        }
    )*};
}

lists!(Vec, ThinVec);

macro_rules! from_lists {
    ($($name:ty $(where T: $bound:ident)?),*) => {$(
        impl<T: Pack $(+ $bound)?> Pack for $name {
            fn pack(&self, writer: &mut Writer) {
                writer.list(self.iter());
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                Vec::<T>::unpack(reader).map(Self::from_iter)
            }
        }
    )*};
}

from_lists!(Box<[T]>, VecDeque<T>, BTreeSet<T> where T: Ord);

impl<const N: usize> Pack for [i64; N] {
    fn pack(&self, writer: &mut Writer) {
        self.iter().for_each(|number| number.pack(writer));
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let mut numbers = [0; N];
        for number in &mut numbers {
            *number = i64::unpack(reader)?;
        }
        Some(numbers)
    }
}

impl<K: Pack + Ord, V: Pack> Pack for BTreeMap<K, V> {
    fn pack(&self, writer: &mut Writer) {
        self.len().pack(writer);
        for (key, value) in self {
            key.pack(writer);
            value.pack(writer);
        }
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        Vec::<(K, V)>::unpack(reader).map(Self::from_iter)
    }
}

impl<A: Pack, B: Pack> Pack for (A, B) {
    fn pack(&self, writer: &mut Writer) {
        self.0.pack(writer);
        self.1.pack(writer);
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        Some((A::unpack(reader)?, B::unpack(reader)?))
    }
}

impl<T: Pack> Pack for Option<T> {
    fn pack(&self, writer: &mut Writer) {
        self.is_some().pack(writer);
        if let Some(value) = self {
            value.pack(writer);
        }
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        if bool::unpack(reader)? { T::unpack(reader).map(Some) } else { Some(None) }
    }
}

macro_rules! pointers {
    ($($name:ty $(where $generic:ident)?),*) => {$(
        impl$(<$generic: Pack>)? Pack for $name {
            fn pack(&self, writer: &mut Writer) {
                (**self).pack(writer);
            }

            fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                Pack::unpack(reader).map(Self::new)
            }
        }
    )*};
}

pointers!(Box<T> where T, Arc<crate::Plan>, Arc<crate::baskets::Basket>);
