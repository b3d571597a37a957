//! Passes for Apple Wallet and Google Wallet. Both are signed here; no call reaches either company, and a saved pass is never
//! updated.

mod apple;
mod cms;
mod google;

use anyhow::{Context, anyhow, bail};
use ring::rand::SystemRandom;
use ring::signature::{RSA_PKCS1_SHA256, RsaKeyPair};
use rustls_pki_types::PrivateKeyDer;
use rustls_pki_types::pem::PemObject;

pub use apple::Apple;
pub use google::Google;

/// Editors on Windows add a byte order mark.
fn pem_bytes(pem: &str) -> Vec<u8> {
    pem.replace('\u{feff}', "").into_bytes()
}

fn rsa_key(pem: &str) -> anyhow::Result<RsaKeyPair> {
    let key = PrivateKeyDer::from_pem_slice(&pem_bytes(pem)).ok();
    let pair = match key.context("has no private key in PEM format without a password")? {
        PrivateKeyDer::Pkcs1(key) => RsaKeyPair::from_der(key.secret_pkcs1_der()),
        PrivateKeyDer::Pkcs8(key) => RsaKeyPair::from_pkcs8(key.secret_pkcs8_der()),
        _ => bail!("needs an RSA key"),
    };
    pair.map_err(|error| anyhow!("needs an RSA key of 2,048 to 4,096 bits ({error})"))
}

fn sign(key: &RsaKeyPair, message: &[u8]) -> anyhow::Result<Vec<u8>> {
    let mut signature = vec![0; key.public().modulus_len()];
    key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), message, &mut signature)
        .map_err(|_| anyhow!("cannot sign"))?;
    Ok(signature)
}
