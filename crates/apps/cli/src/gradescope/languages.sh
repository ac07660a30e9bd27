
# The image's own Go and Python are years older than students'. These are the versions in docs/write-a-node.md.
languages="${QUORUM_LANGUAGES:-/opt/quorum}"
umask 022
if ! mamba="$(command -v micromamba)"; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes ca-certificates curl
  mamba="$(mktemp)"
  curl --fail --location --output "$mamba" \
    https://github.com/mamba-org/micromamba-releases/releases/download/2.3.2-0/micromamba-linux-64
  echo "ffc3cb8d52d4d6b354bdbb979c407719c485392b74e462cbd50811aa88e58f85  $mamba" | sha256sum --check
  chmod +x "$mamba"
fi
"$mamba" create --yes --quiet --prefix "$languages" --override-channels --channel conda-forge go-nocgo=1.26 python=3.14
# Otherwise, each upload would spend a minute on compiling Go's standard library.
CGO_ENABLED=0 GODEBUG=installgoroot=all "$languages/bin/go" install std
"$languages/bin/python3" --version
