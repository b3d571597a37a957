//! The program of `make chaos` and `make figures`. Unlike the test target, it is built with the features of the platform's
//! release build, and so needs no second build of their dependencies.

fn main() -> std::process::ExitCode {
    chaos::main(|| Ok(std::env::current_exe()?.with_file_name("marquee")))
}
