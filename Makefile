# Every command works on a fresh clone: it installs what is missing by itself,
# says so, and takes no time for that when nothing is. The work is in scripts/.

.DEFAULT_GOAL := help
.PHONY: help run build check test lint test-native test-wasm test-page test-package bench package fmt setup clean

run:          ## build the page and serve it (PORT=8080)
	@scripts/run

check:        ## the quick checks, for after a change
	@scripts/check

test:         ## every test: lint, native, wasm, the page, the npm package and the examples
	@scripts/test lint native wasm page package

lint:         ## formatting, Biome, clippy (natively, for wasm32, of fuzz/) and the API docs
	@scripts/test lint

test-native:  ## native tests only
	@scripts/test native

test-wasm:    ## wasm tests only
	@scripts/test wasm

test-page:    ## build the page, check its types, test it in Chromium and Firefox
	@scripts/test page

test-package: ## check the npm package, run the Node and Playwright examples
	@scripts/test package

build:        ## build the page into dist/, ready for any static host
	@scripts/build

package:      ## the lab as an npm package, in target/npm/
	@scripts/build
	@scripts/package

bench:        ## measure; write docs/performance.md and target/bench.json (PARTS="judge peers")
	@scripts/bench $(PARTS)

fmt:          ## format Rust, TypeScript and JavaScript
	@scripts/fmt

setup:        ## install everything that the commands above need
	@scripts/setup

clean:        ## remove what was built (the tools in ~/.cache/netsplit stay)
	rm -rf target dist node_modules

help:         ## this list
	@sed -n 's/^\([a-z-]*\): *## */make \1\t/p' Makefile | expand -t 18
