//! Progress messages of a run.

/// Prints a progress message.
pub fn print_progress(text: &str) {
    eprintln!("chaos: {text}");
}
