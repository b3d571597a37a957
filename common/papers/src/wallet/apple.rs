//! A pass for Apple Wallet: a flat ZIP file with `pass.json`, pictures, their SHA-1 digests and a signature of these.

use std::collections::BTreeMap;
use std::io::{Cursor, Write};

use anyhow::Context;
use data_encoding::HEXLOWER;
use image::{Rgb, RgbImage};
use jiff::{SignedDuration, Timestamp};
use ring::digest::{SHA1_FOR_LEGACY_USE_ONLY, digest};
use ring::signature::RsaKeyPair;
use rustls_pki_types::CertificateDer;
use rustls_pki_types::pem::PemObject;
use serde_json::{Value, json};
use zip::write::SimpleFileOptions;

use crate::picture::png_of;
use crate::{Brand, Formats, Order, Picture};

const USER_ID: &str = "0.9.2342.19200300.100.1.1";
const ORGANIZATIONAL_UNIT: &str = "2.5.4.11";

pub struct Apple {
    key: RsaKeyPair,
    chain: [Vec<u8>; 2],
    pass_type: String,
    team: String,
    /// Of the certificate that expires first.
    pub expires_at: Timestamp,
}

impl Apple {
    /// `pem`: the key, its Pass Type ID certificate and Apple's intermediate certificate, in any order.
    pub fn new(pem: &str) -> anyhow::Result<Self> {
        let key = super::rsa_key(pem)?;
        let files: Vec<_> = CertificateDer::pem_slice_iter(&super::pem_bytes(pem)).flatten().collect();
        let all: Vec<_> = files
            .iter()
            .filter_map(|der| Some((x509_parser::parse_x509_certificate(der).ok()?.1, der)))
            .collect();
        let own =
            all.iter().find(|(one, _)| *one.public_key().subject_public_key.data == *key.public().as_ref());
        let (own, own_der) = own.context("has no certificate for its private key")?;
        let issuer = all.iter().find(|(one, _)| one.subject().as_raw() == own.issuer().as_raw());
        let (issuer, issuer_der) = issuer.context("lacks Apple's intermediate certificate (WWDR G4)")?;
        let name = |oid: &str| {
            let part = own.subject().iter_attributes().find(|part| part.attr_type().to_id_string() == oid);
            part.and_then(|part| part.as_str().ok())
                .map(str::to_owned)
                .context("has no Pass Type ID certificate")
        };
        let expires_at = own.validity().not_after.timestamp().min(issuer.validity().not_after.timestamp());
        Ok(Self {
            key,
            chain: [own_der.to_vec(), issuer_der.to_vec()],
            pass_type: name(USER_ID)?,
            team: name(ORGANIZATIONAL_UNIT)?,
            expires_at: Timestamp::from_second(expires_at)?,
        })
    }

    pub fn pass(
        &self,
        order: &Order,
        brand: &Brand,
        poster: Option<&Picture>,
        formats: Formats,
        now: Timestamp,
    ) -> anyhow::Result<Vec<u8>> {
        let mut files =
            vec![("pass.json".to_owned(), serde_json::to_vec(&self.description(order, brand, formats))?)];
        for (scale, ending) in [(1, ".png"), (2, "@2x.png")] {
            files.push((format!("icon{ending}"), png_of(&icon(brand, 29 * scale))?));
            for (name, picture, width, height) in
                [("logo", brand.logo.as_deref(), 160, 50), ("thumbnail", poster, 90, 90)]
            {
                if let Some(picture) = picture {
                    files.push((format!("{name}{ending}"), picture.png(width * scale, height * scale)?));
                }
            }
        }
        let sha1 = |bytes: &[u8]| HEXLOWER.encode(digest(&SHA1_FOR_LEGACY_USE_ONLY, bytes).as_ref());
        let manifest = serde_json::to_vec(
            &files.iter().map(|(name, bytes)| (name, sha1(bytes))).collect::<BTreeMap<_, _>>(),
        )?;
        files.push(("signature".into(), super::cms::sign(&manifest, &self.key, &self.chain, now)?));
        files.push(("manifest.json".into(), manifest));
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        for (name, bytes) in files {
            archive.start_file(
                name,
                SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored),
            )?;
            archive.write_all(&bytes)?;
        }
        Ok(archive.finish()?.into_inner())
    }

    /// The serial number is the reservation's id, so a pass that is added again replaces the old one.
    fn description(&self, order: &Order, brand: &Brand, formats: Formats) -> Value {
        let rgb = |[red, green, blue]: [u8; 3]| format!("rgb({red}, {green}, {blue})");
        let fields = |group: &str, all: Vec<(String, String)>| -> Vec<Value> {
            let field =
                |(n, (label, value))| json!({"key": format!("{group}{n}"), "label": label, "value": value});
            all.into_iter().enumerate().map(field).collect()
        };
        let mut back = order.notes(formats);
        back.push((formats.locale.text("ticket.seat_list"), order.seat_names(formats)));
        back.extend(brand.links(formats).map(|(name, url)| (name, url.to_owned())));
        json!({
            "formatVersion": 1,
            "passTypeIdentifier": self.pass_type,
            "teamIdentifier": self.team,
            "serialNumber": order.id,
            "organizationName": brand.name,
            "logoText": brand.caption(),
            "description": format!("{}: {}", formats.locale.text("ticket.tickets"), order.title),
            "backgroundColor": rgb(brand.colour),
            "foregroundColor": rgb(brand.on_colour()),
            "labelColor": rgb(brand.on_colour()),
            "relevantDate": order.starts_at_local,
            "expirationDate": order.ends_at + SignedDuration::from_hours(24),
            "barcodes": [{
                "format": "PKBarcodeFormatQR",
                "message": order.code,
                "messageEncoding": "iso-8859-1",
                "altText": order.reference,
            }],
            "eventTicket": {
                "primaryFields": fields("film", vec![(formats.locale.text("ticket.film"), order.title.clone())]),
                "secondaryFields": fields("start", vec![(formats.locale.text("ticket.start"), formats.moment(&order.starts_at_local))]),
                "auxiliaryFields": fields("place", order.places(formats)),
                "backFields": fields("note", back),
            },
        })
    }
}

/// A ticket with two notches, on the brand's colour.
fn icon(brand: &Brand, side: u32) -> RgbImage {
    let ink = brand.on_colour();
    RgbImage::from_fn(side, side, |x, y| {
        let [x, y] = [x, y].map(|at| ((at as f32 + 0.5) / side as f32 - 0.5).abs());
        Rgb(if x < 0.33 && y < 0.2 && (x - 0.33).hypot(y) > 0.08 { ink } else { brand.colour })
    })
}
