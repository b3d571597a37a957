# Entry points for development. Each target installs what it needs.
.DEFAULT_GOAL := help
SHELL := /bin/sh
# Finds a cargo that was installed after this shell was started.
export PATH := $(PATH):$(HOME)/.cargo/bin

TARGET := $(or $(CARGO_TARGET_DIR),target)

.PHONY: help setup python pages build package up check test test-all test-long ci docs upgrade-test lint bench figures model sim year chaos clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo
	@echo "  make up ARGS='--regions eu,us --port-base 9000'   passes options on; marquee up --help lists them"

setup: ## Find or install Rust components, a C compiler, Postgres and Redis
	@scripts/setup

python:
	@command -v python3 >/dev/null || scripts/debian-packages python3 python3-venv

pages: # Build the web pages. The demo also runs without them; a release does not compile (gateway/build.rs).
	@scripts/pages || echo "pages: not built; the gateways will explain how to build them" >&2

build: setup pages ## Build an optimised program, target/release/marquee
	cargo build --release --locked -p marquee

package: setup pages ## Build the fastest program, with link-time optimisation, and its tarball and .deb in target/package
	cargo build --profile dist --locked -p marquee
	@scripts/package "$(TARGET)"/dist/marquee "$(TARGET)"/package

up: setup pages ## Run a platform of three regions on this machine, with demo data, until Ctrl-C
ifneq ($(filter release dist,$(PROFILE)),)
	cargo build --profile $(PROFILE) --locked -p marquee
	@exec "$(TARGET)"/$(PROFILE)/marquee up $(ARGS)
else ifneq ($(and $(findstring command line,$(origin PROFILE)),$(filter-out dev debug up,$(PROFILE))),)
	$(error PROFILE is dev, release or dist)
else
	@[ -x "$(TARGET)"/debug/marquee ] || echo "up: the first build takes some minutes, later ones take seconds" >&2
	@scripts/build-program
	@mkdir -p "$(TARGET)"/up && ln -sf ../debug/marquee "$(TARGET)"/up/marquee # the path that users' scripts may have
	@exec "$(TARGET)"/debug/marquee up $(ARGS)
endif

check: setup python ## Format, lint and test what you have edited and not pushed; BASE=commit compares with that
	@exec python3 scripts/checks check

test: setup python ## Run the essential tests; WITH=pages,api adds groups, LINTERS=1 the linters; ARGS makes it `cargo test ARGS`
	@exec python3 scripts/checks test $(ARGS)

test-all: setup python ## Run all tests in their short forms
	@exec python3 scripts/checks test-all

ci: setup python # What .ci/run runs in its copy of the sources.
	@exec python3 scripts/checks ci

docs: python ## Build the manual as a searchable site in target/docs; ARGS=--serve shows it
	@scripts/docs $(ARGS)

test-long: setup python ## Run all tests in their long forms, with new seeds
	@MODEL_COMMANDS=1000000 FUZZ_CASES=30000 TWO_SECONDS=60 CRASHES=100 REPLICA_SEEDS=200 exec python3 scripts/checks test-long

upgrade-test: setup ## Upgrade from the previous release under load, go back and forward; PREVIOUS=file is its program
	@PREVIOUS='$(PREVIOUS)' scripts/upgrade-test

lint: setup python ## Run all linters: Rust, pages, scripts, crates' licences and vulnerabilities, the API document, the Helm chart, workflows, the manual
	@exec python3 scripts/checks lint

bench: setup ## Run all benchmarks on a new platform; figures and plots are written to target/bench
	@command -v nginx >/dev/null || [ -x /usr/sbin/nginx ] || echo "bench: without nginx seat maps have nothing to be compared with (apt-get install nginx-light)"
	cargo build --profile dist --locked -p marquee -p bench
	"$(TARGET)"/dist/bench all $(ARGS)

figures: setup ## Measure failover, moves, latency and catch-up with 80 ms between regions, as root; ROUNDS=5, ARGS='--only moves'
	@CHAOS_PROFILE=$(or $(CHAOS_PROFILE),dist) scripts/chaos --figures $(or $(ROUNDS),5) --out target/figures $(ARGS)

model: setup ## Explore the model of the replication protocol in its long form; ARGS selects configurations or rules
	cargo run --locked -p protocol-model -- $(ARGS)

sim: setup ## Run the simulation: SEEDS=100000 runs for a night, SEED=n prints one seed in detail, TILLS=1 sells baskets, GIFTS=1 gift cards, WAITING=1 has waiting lists
	SEEDS=$(SEEDS) SEED=$(SEED) FIRST=$(FIRST) TILLS=$(TILLS) GIFTS=$(GIFTS) WAITING=$(WAITING) cargo run --locked -p simulation

year: setup ## Simulate a year of a chain and compare its books with the provider's: SEED=n, DAYS=30, FAULTS=all
	SEED=$(SEED) DAYS=$(DAYS) FAULTS=$(FAULTS) cargo run --locked -p simulation --bin year

chaos: setup ## Run a platform while injecting real faults: MINUTES=60 runs longer, SEED=n selects another schedule, ALERTS=1 checks the alerts
	@ALERTS=$(ALERTS) scripts/chaos --minutes $(or $(MINUTES),3) $(if $(SEED),--seed $(SEED)) $(ARGS)

clean: ## Remove build output and downloaded tools
	cargo clean
	rm -rf .tools
