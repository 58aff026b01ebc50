# Everything starts here; `make help` lists the targets.
PREFIX ?= /usr/local
BINARY := .build/release/failscope
PACKED := .build/packed/bin/failscope
# The demo and the tests share a build that optimises only a few modules, in a folder of its own. It uses the release
# configuration, because that compiles each module in one go. DEBUG keeps the checks of our dependencies.
DEBUG_OPTIONS = -c release --scratch-path .build/quick -debug-info-format none \
  -Xswiftc -Onone -Xswiftc -enable-testing -Xswiftc -DDEBUG $(TEST_OPTIONS)
DEBUG_FOLDER = $(CURDIR)/.build/debug
LINK_DEBUG_FOLDER = ln -sfn quick/release "$(DEBUG_FOLDER)"
# scripts/setup puts the Python packages that tests need there.
TEST_PATH = PATH="$(CURDIR)/.build/python/bin:$$PATH"

SCRIPTS = $(shell grep -lE '^\#!.*python3' scripts/* Benchmarks/*.py) Examples/file-tickets
PYTHON = lab Sources/Remote/Probing/Inside/Scripts Tests/Integration Tests/WAL packaging/man-pages $(SCRIPTS)

.DEFAULT_GOAL := help
.PHONY: help setup setup-test build build-tests check-images demo test test-slow integration check-memory fuzz install dist check-reports check-mcp lab lab-test e2e chaos parts heal alarms drivers drift bench bench-live endure stages forms services floods instructions lint format golden snapshot pictures clean

help:
	@sed -n -e 's/^## \(.*\)/\n\1/p' -e 's/^\([a-z0-9-]*\):[^#]*## */  \1\t/p' $(MAKEFILE_LIST) | expand -t 17 | tail -n +2

## Start here

demo:            ## build failscope and analyze a recorded failover
	@echo "Building failscope with little optimisation: about 12 CPU minutes the first time, seconds after that."
	@scripts/setup build
	@swift build --product failscope $(DEBUG_OPTIONS)
	@$(LINK_DEBUG_FOLDER)
	@echo
	@"$(DEBUG_FOLDER)/failscope" analyze samples/seed-rejoin-failed
	@printf '\n%s\n%s\n  %s\n' "This build is slow on large logs; 'make install' gives the fast program." \
	  "For your own logs:" "docker compose logs | $(CURDIR)/.build/debug/failscope"

test: build-tests ## run the quick tests, which need no server (ONLY='DiagnosisTests' for some modules)
	$(if $(ONLY),,@echo "Running the quick tests: 3 to 10 minutes on two cores. 'make test-slow' runs the rest.")
	@scripts/run-tests quick "$(DEBUG_FOLDER)"/*.xctest $(ONLY)

test-slow: setup-test build-tests ## run the other tests: on real servers, which it installs, and whole sweeps (ONLY=…)
	$(if $(ONLY),,@echo "Running the slow tests: 10 to 25 minutes on two cores.")
	@$(TEST_PATH) scripts/run-tests slow "$(DEBUG_FOLDER)"/*.xctest $(ONLY)
	$(if $(ONLY),,FAILSCOPE="$(DEBUG_FOLDER)/failscope" lab/lab chaos -o Tests/Chaos)
	$(if $(ONLY),,if [ "$$(id -u)" = 0 ]; then FAILSCOPE="$(DEBUG_FOLDER)/failscope" lab/lab losses --loopback 1; \
	  else echo "- Test lab losses skipped: it needs root"; fi)
	$(if $(ONLY),,/usr/bin/python3 -B -m unittest discover --start-directory Tests/WAL)

build-tests:
	@echo "Building the tests: about 9 CPU minutes the first time, and 10 more before a first 'make demo'."
	@scripts/setup build
	@swift build --build-tests $(DEBUG_OPTIONS)
	@$(LINK_DEBUG_FOLDER)

# SwiftPM compiles again when a variable of the environment changes, as PREFIX or sudo does, so the files' times decide.
install:         ## install the fast program and its manual pages under PREFIX
	@install -d "$(DESTDIR)$(PREFIX)/bin" 2> /dev/null && test -w "$(DESTDIR)$(PREFIX)/bin" || \
	  { echo "Cannot write to $(DESTDIR)$(PREFIX): run 'make build' and 'sudo make install', or add PREFIX=\$$HOME/.local." >&2; exit 1; }
	@test -e $(BINARY) && test -z "$$(find Sources parsers Package.* scripts/build-release -newer $(BINARY) -print -quit)" || $(MAKE) build
	@scripts/setup install
	packaging/stage $(BINARY) $(DESTDIR)$(PREFIX)

## Change it

lint:            ## check the form of all Swift files, the manual's links, and the Python files for mistakes and types
	swift format lint --strict --recursive Sources Tests Examples Benchmarks Package.swift
	@scripts/setup lint
	scripts/check-links
	.build/python/bin/python -m ruff check --quiet $(PYTHON)
	.build/python/bin/python -m mypy --cache-dir .build/mypy --ignore-missing-imports --scripts-are-modules --no-error-summary \
	  lab/failscope_lab Sources/Remote/Probing/Inside/Scripts/*.py packaging/man-pages $(SCRIPTS)

format:          ## bring all Swift files into form
	swift format --in-place --recursive Sources Tests Examples Benchmarks Package.swift

golden: build-tests ## record the golden reports anew; look at the difference before committing it
	-UPDATE_GOLDEN=1 "$(DEBUG_FOLDER)"/*.xctest --testing-library swift-testing --filter 'Golden|ExchangeTests|ScreenTests'
	git diff --stat -- Tests docs README.md

snapshot: build-tests ## write this build's reports and screens into a new folder, for scripts/compare-reports (TO=FOLDER)
	mkdir "$(or $(TO),$(error name a new folder: make snapshot TO=FOLDER))"
	FAILSCOPE_SNAPSHOT="$(TO)" "$(DEBUG_FOLDER)"/*.xctest --testing-library swift-testing --filter SnapshotTests > "$(TO)/tests.log" 2>&1

pictures: build  ## take the README's pictures, and write its example ticket and page
	@scripts/setup pictures
	scripts/pictures $(BINARY)

setup:           ## install the system packages that a build needs
	@scripts/setup build

setup-test:      ## install those, and the servers and packages that the slow tests need
	@scripts/setup build test

clean:           ## remove what was built
	rm -rf .build .build-*

## Release it

build: setup     ## build the optimised program, which can be copied to a server
	@echo "Building failscope with optimisation: about 30 CPU minutes the first time."
	@scripts/build-release
	@touch $(BINARY)

dist: build build-tests ## write a tarball, a .deb and an .rpm into dist/, and test them (DOWNLOADS=URL, MAINTAINER='NAME <ADDRESS>')
	@scripts/setup test dist packages instructions
	DOWNLOADS="$(DOWNLOADS)" MAINTAINER="$(MAINTAINER)" packaging/dist $(BINARY) dist
	rm -rf .build/packed && mkdir .build/packed && tar -xzf dist/*.tar.gz --strip-components=1 -C .build/packed
	FAILSCOPE_BINARY="$(CURDIR)/$(PACKED)" $(TEST_PATH) scripts/run-tests all "$(DEBUG_FOLDER)"/*.xctest CommandLineTests ProbingTests MonitorTests PostgresTests LogStoresTests
	scripts/check-memory $(PACKED)
	if [ "$$(id -u)" = 0 ]; then scripts/check-packages dist samples/seed-failover/compose.log; \
	  else echo "The .deb was not installed for a trial, which needs root."; fi
	scripts/count-instructions $(PACKED)

check-images: dist ## build every Dockerfile from a fresh clone, and run the images
	scripts/check-images dist

drift: build     ## list where a version of Patroni and the parser files differ, in its source and in the lab (root; PATRONI=5.0.0)
	scripts/drift $(or $(PATRONI),$(error name the version: make drift PATRONI=5.0.0))

## Check it further

integration: build ## fetch from real sshd, journald, Patroni, OpenSearch, Kubernetes and Compose, and alert Alertmanager (root, micromamba)
	@scripts/setup test integration
	test -d .build/integration || micromamba create --quiet --yes --prefix $(CURDIR)/.build/integration --channel conda-forge \
	  opensearch kubernetes-server kubernetes-client docker-compose
	scripts/docker-engine with \
	  unshare --net sh -c 'ip link set lo up && python3 -B -m unittest discover --verbose --start-directory Tests/Integration'

check-reports: build ## read the reports on the samples in every format as their consumers would, and the page in Chromium
	@scripts/setup reports
	@scripts/check-reports $(BINARY) samples

check-mcp: build ## ask `failscope mcp` about a recorded failover with the official client of the protocol
	@scripts/setup mcp
	@.build/python/bin/python scripts/check-mcp $(BINARY)

check-memory: build ## analyze the samples under valgrind
	@scripts/setup instructions
	@scripts/check-memory $(BINARY)

fuzz: setup      ## attack scanner, framing and records with libFuzzer and AddressSanitizer (MINUTES=30)
	scripts/fuzz $(MINUTES)

## Break a cluster

lab: build       ## run the cluster in network namespaces and print its log as compose does (root; PATRONI=5.0.0); Ctrl-C ends it
	lab/lab install --patroni $(or $(PATRONI),5.0.0) --tools
	lab/lab up --patroni $(or $(PATRONI),5.0.0)

chaos: build     ## play random faults on random stacks, four side by side, and compare with the observer (root; SEEDS='1 2 3 4', ONE_FAULT=1, EVERYDAY=1, SITE=1, PATRONI=5.0.0)
	@scripts/setup chaos $(if $(SITE),sites)
	lab/lab chaos -o .build/chaos $(if $(ONE_FAULT),--one-fault) $(if $(EVERYDAY),--everyday) $(if $(SITE),--site) \
	  $(addprefix --patroni ,$(PATRONI)) $(or $(SEEDS),$(shell shuf -i 1-99999 -n 4))

parts: build-tests ## count how often a part of the logs contradicts the whole, in the recordings of make chaos (RUNS=FOLDER)
	rm -rf .build/parts && mkdir .build/parts
	lab/lab pack $(or $(RUNS),.build/chaos)/*/ -o .build/parts > /dev/null
	FAILSCOPE_RECORDINGS=.build/parts "$(DEBUG_FOLDER)"/*.xctest --testing-library swift-testing --filter 'PartAndWholeTests/parts' \
	  2> .build/parts.log | grep '^parts ' | sort | uniq -c

heal: build      ## break stacks on a Docker engine, do what the screens say, and fail on harm (root; SEEDS='1 2 3', JOBS=6, ROUNDS=3, FAULTS=kill:proxy, CONTAINERS=1, HOSTS=1, CONSUL=1, STOPS=all)
	@scripts/setup $(if $(HOSTS),hosts)
	lab/lab heal $(if $(CONTAINERS),--containers) $(if $(HOSTS),--hosts) $(if $(JOBS),--jobs $(JOBS)) $(if $(ROUNDS),--rounds $(ROUNDS)) \
	  $(if $(CONSUL),--consul) $(addprefix --fault ,$(FAULTS)) \
	  $(if $(STOPS),--stops $(filter-out all,$(STOPS)),$(or $(SEEDS),1 2 3 4 5 6 7 8 9 10 11 12))

alarms: build    ## watch a cluster through everyday noise and lasting troubles, and fail on a missing or extra alert (root; MINUTES=20)
	lab/lab alarms $(if $(MINUTES),--noise $(MINUTES))

drivers:         ## record anew how ten database drivers word their failures, into Tests/DiagnosisTests/Drivers (root)
	@scripts/setup drivers
	lab/lab drivers -o Tests/DiagnosisTests/Drivers

e2e: build       ## play the fixed cases of chaos and heal: ten scenarios, the steps of docs/reference/install.md, and the advice beyond the first screen (root; RUNS=FOLDER)
	lab/lab chaos -o $(or $(RUNS),.build/e2e) --scenarios
	lab/lab heal -o $(or $(RUNS),.build/e2e) --tour --rounds 2
	lab/lab heal -o $(or $(RUNS),.build/e2e) --cures

lab-test:        ## test the parts of lab/ that need neither root nor a cluster, and docker-compose.yml
	@scripts/setup lab
	docker-compose --file docker-compose.yml config --quiet
	cd lab && python3 -m unittest discover --start-directory tests --top-level-directory .

## Measure it

bench: build     ## compare with rg, Hyperscan, lnav, pgbadger, SEC and wc on a generated log (SIZE=1000 MB, RUNS=5)
	@scripts/setup bench
	Benchmarks/compare.py --size $(or $(SIZE),1000) --runs $(or $(RUNS),5)
	Benchmarks/shapes.py --size $(or $(SIZE),1000) --runs $(or $(RUNS),5)
	@Benchmarks/live_latency.py $(BINARY)

bench-live: build ## measure how soon an event is reported, against cat
	@Benchmarks/live_latency.py $(BINARY)

stages:          ## measure the stages one by one with the Swift benchmark package (BENCHMARK_LOG=file)
	FAILSCOPE_BENCHMARKS=1 swift package benchmark

forms: build     ## measure what a line costs in the forms that logs are kept in: Docker's JSON, journald, PostgreSQL's prefixes
	@Benchmarks/forms.py

services: build  ## measure logs that one service fills, such as ERROR lines or tracebacks, through analyze, the pipe, tail and bundle
	@scripts/setup bench
	@Benchmarks/services.py

floods: build    ## measure whether any mixture of messages costs more than the log's length says
	@Benchmarks/floods.py

instructions: build ## count the instructions that a line costs, and fail above the budget
	@scripts/setup instructions
	@scripts/count-instructions

endure: build    ## let tail watch 200 incidents as a service that is killed, with logs that are rotated and a receiver that is away; then feed it 50 million lines
	@Benchmarks/live_service.py $(BINARY)
	@Benchmarks/live_endurance.py $(BINARY)
