//! A detached CMS signature with a signing time (RFC 5652, section 5). The crates that build one depend on `rsa`, which
//! `deny.toml` bans.

use jiff::Timestamp;
use ring::digest::{SHA256, digest};
use ring::signature::RsaKeyPair;
use yasna::models::ObjectIdentifier;
use yasna::tags::{TAG_INTEGER, TAG_UTCTIME};
use yasna::{DERWriter, Tag, construct_der};

const DATA: &[u64] = &[1, 2, 840, 113_549, 1, 7, 1];
const SIGNED_DATA: &[u64] = &[1, 2, 840, 113_549, 1, 7, 2];
const CONTENT_TYPE: &[u64] = &[1, 2, 840, 113_549, 1, 9, 3];
const MESSAGE_DIGEST: &[u64] = &[1, 2, 840, 113_549, 1, 9, 4];
const SIGNING_TIME: &[u64] = &[1, 2, 840, 113_549, 1, 9, 5];
const RSA: &[u64] = &[1, 2, 840, 113_549, 1, 1, 1];
const SHA_256: &[u64] = &[2, 16, 840, 1, 101, 3, 4, 2, 1];

type Der = Vec<u8>;

/// `chain` begins with the certificate of the key.
pub fn sign(content: &[u8], key: &RsaKeyPair, chain: &[Der; 2], now: Timestamp) -> anyhow::Result<Der> {
    let (_, own) = x509_parser::parse_x509_certificate(&chain[0])?;
    let attributes = [
        (CONTENT_TYPE, oid(DATA)),
        (SIGNING_TIME, primitive(TAG_UTCTIME, now.strftime("%y%m%d%H%M%SZ").to_string().as_bytes())),
        (MESSAGE_DIGEST, octets(digest(&SHA256, content).as_ref())),
    ]
    .map(|(name, value)| sequence(&[oid(name), set(&[value])]));
    let version = construct_der(|der| der.write_u8(1));
    let signer = sequence(&[
        version.clone(),
        sequence(&[own.issuer().as_raw().to_vec(), primitive(TAG_INTEGER, own.raw_serial())]),
        sequence(&[oid(SHA_256)]),
        tagged(&attributes),
        sequence(&[oid(RSA), construct_der(|der| der.write_null())]),
        octets(&super::sign(key, &set(&attributes))?),
    ]);
    let algorithms = set(&[sequence(&[oid(SHA_256)])]);
    let signed = sequence(&[version, algorithms, sequence(&[oid(DATA)]), tagged(chain), set(&[signer])]);
    Ok(sequence(&[oid(SIGNED_DATA), tagged(&[signed])]))
}

fn oid(arcs: &[u64]) -> Der {
    construct_der(|der| der.write_oid(&ObjectIdentifier::from_slice(arcs)))
}

fn octets(bytes: &[u8]) -> Der {
    construct_der(|der| der.write_bytes(bytes))
}

fn primitive(tag: Tag, bytes: &[u8]) -> Der {
    construct_der(|der| der.write_tagged_implicit(tag, |der| der.write_bytes(bytes)))
}

fn sequence(parts: &[Der]) -> Der {
    construct_der(|der| der.write_sequence(|all| parts.iter().for_each(|part| all.next().write_der(part))))
}

fn set(parts: &[Der]) -> Der {
    construct_der(|der| write_set(der, parts))
}

/// The parts under the tag `[0]`.
fn tagged(parts: &[Der]) -> Der {
    construct_der(|der| der.write_tagged_implicit(Tag::context(0), |der| write_set(der, parts)))
}

fn write_set(der: DERWriter<'_>, parts: &[Der]) {
    der.write_set_of(|all| parts.iter().for_each(|part| all.next().write_der(part)));
}
