use super::*;
use crate::{Receipt, ReceiptLine, Subject};

/// The file without installed fonts. Its tables of characters are not compressed.
fn printed(order: &Order, languages: &str) -> String {
    let (mut typesetter, brand) = (Typesetter::new(Default::default()), Brand::default());
    let file = Sheet::new(order, &brand, None).unwrap().set(&mut typesetter, languages).unwrap();
    String::from_utf8_lossy(&file).into_owned()
}

fn has(file: &str, letter: char) -> bool {
    file.contains(&format!("> <{:04X}>", u32::from(letter)))
}

#[test]
fn every_letter_of_a_title_can_be_copied_from_the_page() {
    for title in ["Zażółć gęślą jaźń", "Οδύσσεια", "Ёлки", "בית לחם", "مدرسة"]
    {
        let file = printed(&Order::sample(title), "");
        assert!(title.chars().all(|letter| has(&file, letter)), "{title}");
    }
    // Without a font, the rest of the ticket is printed.
    assert!(has(&printed(&Order::sample("映画 🎬"), ""), 'ł'));
    assert!(printed(&Order::sample(""), "").ends_with("%%EOF"));
}

#[test]
fn words_are_in_the_first_language_that_can_be_printed() {
    let is_french = |languages| has(&printed(&Order::sample("A"), languages), 'É');
    assert!(is_french("fr-FR, en;q=0.5") && !is_french("en"), "Étudiant");
    assert!(is_french("ja, fr"), "there is no font for Japanese");
}

#[test]
fn a_ticket_without_a_code_is_marked_as_void() {
    assert!(has(&printed(&Order { code: String::new(), ..Order::sample("A") }, "de"), 'Ü'));
    assert!(!has(&printed(&Order::sample("A"), "de"), 'Ü'));
}

#[test]
fn the_facts_of_the_show_are_printed() {
    let mut order = Order::sample("A");
    (order.facts.attributes, order.facts.note) = (vec!["Ψ".into()], "Ω".into());
    let file = printed(&order, "de");
    assert!(has(&file, 'Ψ') && has(&file, 'Ω'));
}

#[test]
fn a_long_receipt_continues_on_further_pages() {
    let line = ReceiptLine { subject: Subject::Refund, quantity: 1, tax_ppm: 0, gross: "1.00 EUR".into() };
    let receipts = vec![Receipt { lines: vec![line; 45], ..Receipt::default() }];
    assert!(printed(&Order { receipts, ..Order::sample("A") }, "").contains("/Count 4"));
}
