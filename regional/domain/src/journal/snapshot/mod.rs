//! A journal's state as bytes, from which a fold can continue. Each type of the state lists its fields with [`packed`], which
//! does not compile while one is missing.
//!
//! This is not serde: the types' serde forms belong to journals and the API, omit fields, and spell ids and times as
//! text, so reading them would take about as long as the replay. They would also give each order its own copy of the terms.
//!
//! Invariants: the same journal always gives the same bytes. Only a program with the same [`SNAPSHOT_FORMAT`] reads them,
//! so the encoding may change freely. Hash indexes are seeded by each process, so they are rebuilt and not stored.

mod values;

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::Terms;

/// A digest of the sources of the state and the fold; see `build.rs`.
pub const SNAPSHOT_FORMAT: &str = env!("SNAPSHOT_FORMAT");

pub(crate) fn to_bytes(state: &impl Pack) -> Vec<u8> {
    let mut writer = Writer::default();
    state.pack(&mut writer);
    writer.bytes
}

pub(crate) fn from_bytes<T: Pack>(bytes: &[u8]) -> Option<T> {
    let mut reader = Reader { rest: bytes, terms: Vec::new() };
    T::unpack(&mut reader).filter(|_| reader.rest.is_empty())
}

/// A part of the state.
pub(crate) trait Pack: Sized {
    fn pack(&self, writer: &mut Writer);
    fn unpack(reader: &mut Reader<'_>) -> Option<Self>;
}

#[derive(Default)]
pub(crate) struct Writer {
    bytes: Vec<u8>,
    /// The number of each set of terms written so far, by its address.
    terms: BTreeMap<*const Terms, usize>,
}

pub(crate) struct Reader<'a> {
    rest: &'a [u8],
    terms: Vec<Arc<Terms>>,
}

/// Terms are written once, and referred to by number, so that orders share them again.
impl Pack for Arc<Terms> {
    fn pack(&self, writer: &mut Writer) {
        let next = writer.terms.len();
        let number = *writer.terms.entry(Arc::as_ptr(self)).or_insert(next);
        number.pack(writer);
        if number == next {
            Terms::pack(self, writer);
        }
    }

    fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
        let number = usize::unpack(reader)?;
        if number == reader.terms.len() {
            let terms = Terms::unpack(reader)?;
            reader.terms.push(Arc::new(terms));
        }
        reader.terms.get(number).cloned()
    }
}

/// Implements [`Pack`] from the names of a type's fields or variants. Fields after `without` are restored as their defaults,
/// and filled by the method after `then`.
macro_rules! packed {
    (struct $name:ident { $($field:ident),* $(,)? } $(without { $($index:ident),* } then $rebuild:ident)?) => {
        impl $crate::journal::snapshot::Pack for $name {
            fn pack(&self, writer: &mut $crate::journal::snapshot::Writer) {
                $($crate::journal::snapshot::Pack::pack(&self.$field, writer);)*
            }

            fn unpack(reader: &mut $crate::journal::snapshot::Reader<'_>) -> Option<Self> {
                Some(Self {
                    $($field: $crate::journal::snapshot::Pack::unpack(reader)?,)*
                    $($($index: Default::default(),)*)?
                }$(.$rebuild())?)
            }
        }
    };
    (struct $name:ident(_)) => {
        impl $crate::journal::snapshot::Pack for $name {
            fn pack(&self, writer: &mut $crate::journal::snapshot::Writer) {
                $crate::journal::snapshot::Pack::pack(&self.0, writer);
            }

            fn unpack(reader: &mut $crate::journal::snapshot::Reader<'_>) -> Option<Self> {
                $crate::journal::snapshot::Pack::unpack(reader).map(Self)
            }
        }
    };
    // An enum without fields. serde's derived code already finds a variant by its index.
    (enum $name:ident) => {
        impl $crate::journal::snapshot::Pack for $name {
            fn pack(&self, writer: &mut $crate::journal::snapshot::Writer) {
                (*self as u8).pack(writer);
            }

            fn unpack(reader: &mut $crate::journal::snapshot::Reader<'_>) -> Option<Self> {
                use serde::de::value::{Error, U32Deserializer};
                serde::Deserialize::deserialize(U32Deserializer::<Error>::new(u8::unpack(reader)?.into())).ok()
            }
        }
    };
    (enum $name:ident { $($variant:ident $(($item:ident))? $({ $($field:ident),* })?),* $(,)? }) => {
        const _: () = {
            use $crate::journal::snapshot::{Pack, Reader, Writer};

            enum Tag {
                $($variant),*
            }

            impl Pack for $name {
                fn pack(&self, writer: &mut Writer) {
                    match self {
                        $(Self::$variant $(($item))? $({ $($field),* })? => {
                            (Tag::$variant as u8).pack(writer);
                            $(Pack::pack($item, writer);)?
                            $($(Pack::pack($field, writer);)*)?
                        })*
                    }
                }

                fn unpack(reader: &mut Reader<'_>) -> Option<Self> {
                    match u8::unpack(reader)? {
                        $(tag if tag == Tag::$variant as u8 => {
                            $(let $item = Pack::unpack(reader)?;)?
                            $($(let $field = Pack::unpack(reader)?;)*)?
                            Some(Self::$variant $(($item))? $({ $($field),* })?)
                        })*
                        _ => None,
                    }
                }
            }
        };
    };
}

pub(crate) use packed;
