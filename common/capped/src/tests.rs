use std::hint::black_box;
use std::pin::pin;

use futures::FutureExt;

use super::*;

// The program's allocator, which would get around a careless cap.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

static JOB: Job = Job { cpu_secs: 1, ..Job::new("test", 64, work) };

fn work(file: &[u8]) -> Result<Vec<u8>, String> {
    let allocate = |count, size| drop(black_box(vec![vec![1_u8; size]; count]));
    match file {
        b"one block" => allocate(1, 80 << 20),
        b"small blocks" => allocate(80 << 10, 1 << 10),
        b"within" => (0..3).for_each(|_| allocate(32 << 10, 1 << 10)),
        b"slow" => {
            let start = std::time::Instant::now();
            while start.elapsed() < TIMEOUT {}
        }
        b"panic" => panic!("a library's fault"),
        b"environment" => return Err(format!("{:?}", std::env::var("PATH").ok())),
        _ => {}
    }
    Ok(file.to_vec())
}

#[test]
fn only_the_child_suffers() {
    enable(&[&JOB], &["--exact", "tests::only_the_child_suffers"]);
    let outcome = |file: &str| format!("{:?}", JOB.run(file.as_bytes()).map(|output| output.len()));
    if cfg!(target_os = "linux") {
        assert_eq!(["one block", "small blocks"].map(outcome), ["Err(Exceeded)"; 2]);
    }
    assert_eq!(outcome("slow"), "Err(Exceeded)");
    assert_eq!(outcome("panic"), r#"Err(Refused("is damaged"))"#);
    assert_eq!(outcome("environment"), r#"Err(Refused("None"))"#);
    assert_eq!(["within", "", &"x".repeat(3_000_000)].map(outcome), ["Ok(6)", "Ok(0)", "Ok(3000000)"]);
    assert!(matches!(Job::new("not enabled", 64, work).run(b"x"), Err(Failure::Unavailable(_))));
}

#[test]
fn a_second_file_waits_behind_other_callers() {
    static TURNS: Turns<&str> = Turns::new(1);
    let first = TURNS.take("roxy").now_or_never().unwrap();
    let (mut second, mut other) = (pin!(TURNS.take("roxy")), pin!(TURNS.take("odeon")));
    assert!(second.as_mut().now_or_never().is_none() && other.as_mut().now_or_never().is_none());
    drop(first);
    assert!(second.as_mut().now_or_never().is_none());
    assert!(other.now_or_never().is_some());
    assert!(second.now_or_never().is_some());
}
