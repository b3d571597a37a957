//! The `marquee` command.
#![allow(clippy::print_stdout, reason = "a command-line program prints its results")]

mod cli;
mod commands;

use clap::Parser;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

static CAPPED_JOBS: &[&capped::Job] = &[
    &tables::UNPACK_WORKBOOK,
    &papers::picture::MEASURE,
    &papers::picture::REDUCE_POSTER,
    &papers::picture::REDUCE_LOGO,
    &global::REDRAW_LOGO,
];

fn main() -> std::process::ExitCode {
    capped::enable(CAPPED_JOBS, &[]);
    let cli = cli::Cli::parse();
    if let Err(error) = common::clock::check() {
        return exit_code(Err(error.into()));
    }
    // Before any thread is started, because the guard replaces this process with another program.
    if let cli::Command::Guard { parent, gently, command } = &cli.command {
        return exit_code(marquee::launcher::guard::run(*parent, *gently, command));
    }
    let runtime = match tokio::runtime::Builder::new_multi_thread().enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => return exit_code(Err(error.into())),
    };
    let result = runtime.block_on(commands::run(cli.command));
    // Open connections must not delay the exit.
    runtime.shutdown_timeout(std::time::Duration::from_secs(1));
    exit_code(result)
}

fn exit_code(result: anyhow::Result<()>) -> std::process::ExitCode {
    match result {
        Ok(()) => std::process::ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("marquee: {error:#}");
            std::process::ExitCode::FAILURE
        }
    }
}
