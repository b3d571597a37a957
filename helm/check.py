"""Checks the chart: check.py HELM…, with one or more helm binaries. Exits with 1 if any check failed.

For every values file in ci/ it lints and renders the chart, and checks the result against the API schemas of several
Kubernetes versions, the rules in `rules.py`, and the services' Config structs. Then it checks the checks: the chart must
refuse invalid values, and the rules must find broken manifests. Finally, the documentation must mention every value and
setting.
"""

import copy
import re
import subprocess
import sys
import tomllib
from pathlib import Path

import kubernetes_validate
import yaml

import cases
import rules

HERE = Path(__file__).resolve().parent
CHART = HERE / "marquee"
KUBERNETES = ["1.30", "1.34", "1.37"]

# (apiVersion, kind) of custom resources, whose schemas are not part of Kubernetes.
WITHOUT_SCHEMA = {
    ("monitoring.coreos.com/v1", "ServiceMonitor"),
    ("monitoring.coreos.com/v1", "PrometheusRule"),
    ("cert-manager.io/v1", "Certificate"),
}

# (values file, invalid setting, text that the error message must contain)
BROKEN_VALUES = [
    ("minimal", "role=both", "role"),
    ("minimal", "rolle=global", "rolle"),
    ("minimal", "region=EU", "region"),
    ("minimal", "region=us", "not among regions"),
    ("minimal", "gateway.replicas=two", "replicas"),
    ("minimal", "gateway.replica=2", "replica"),
    ("minimal", "payments.providerUrl=payments", "providerUrl"),
    ("minimal", "postgres.password=x", "password"),
    ("minimal", "podSecurityContext.runAsNonRoot=false", "runAsNonRoot"),
    ("minimal", "gateway.resources.limits.memory=64Mi", "gateway.resources.requests.memory"),
    ("minimal", "regional.replicas=2,regional.processUrl=http://regional:8080", "POD_ORDINAL"),
    ("minimal", "regional.processUrl=http://$(POD_NAME):8080", "POD_ORDINAL"),
    ("minimal", "ingress.enabled=true,gateway.trustedProxies={10.0.0.0/8}", "ingress.hosts"),
    ("region-eu", "gateway.trustedProxies=null", "trustedProxies"),
    ("region-eu", "gateway.autoscaling.maxReplicas=2", "maxReplicas"),
    ("region-eu", "regional.replicas=2,regional.processUrl=,regional.replicationUrl=", "regional.podService"),
    ("region-eu", "regional.replicationUrl=", "replicationUrl"),
    ("region-eu", "networkPolicy.peerCidrs=null", "peerCidrs"),
    ("minimal", "terminationGracePeriodSeconds=30", "terminationGracePeriodSeconds"),
    ("minimal", "regions[0].name=eu,regions[1].name=us", "gatewayUrl"),
    ("minimal", "raft.electionMinMs=3000", "electionMaxMs"),
    ("minimal", "raft.electionMaxMs=3001", "electionMaxMs"),
    ("minimal", "raft.heartbeatMs=800", "heartbeatMs"),
    ("minimal", "raft.regionTimeoutMs=0", "regionTimeoutMs"),
    ("minimal", "peerTls.issuer.kind=Anybody", "kind"),
    ("minimal", "peerTls.http=always", "http"),
    ("region-eu", "raft.nodeIdPrefix=4", "no voter with id 40"),
    ("region-eu", "raft.replicas=2", "no voter with id 11"),
    ("region-eu", "regions[1].name=eu", "given twice"),
    ("region-eu", "image.digest=latest", "digest"),
    ("region-eu", "globalUrls[1]=global.us", "globalUrls"),
    ("region-eu", "globalGrpcUrls=null", "belong together"),
    ("global", "bootstrapAdmin.email=", "email"),
    ("global", "prometheusRule.scope=region", "scope"),
]

passed, failed = 0, 0


def check(what, problems):
    """Counts a check as passed or failed, and prints its problems."""
    global passed, failed
    problems = list(problems)
    if problems:
        failed += 1
        print(f"FAILED {what}")
        for problem in problems:
            print(f"  {problem}")
    else:
        passed += 1


def helm(binary, *arguments):
    """Runs helm and returns (standard output, problems)."""
    run = subprocess.run([binary, *arguments], capture_output=True, text=True, timeout=60)
    return run.stdout, [] if run.returncode == 0 else [(run.stderr or run.stdout).strip()]


def render(binary, values, *more):
    return helm(binary, "template", "marquee-eu", str(CHART), "--namespace", "tickets", "--values", str(values), *more)


def schema_problems(manifests, version):
    for manifest in manifests:
        name = f"{manifest['kind']} {manifest['metadata']['name']}"
        try:
            kubernetes_validate.validate(manifest, version, strict=True)
        except kubernetes_validate.SchemaNotFoundError:
            if (manifest["apiVersion"], manifest["kind"]) not in WITHOUT_SCHEMA:
                yield f"{name}: no schema, and not listed in WITHOUT_SCHEMA"
        except kubernetes_validate.ValidationError as error:
            yield f"{name}: {'.'.join(map(str, error.path))}: {error.message}"


def config_fields(service):
    """The names of all public fields in source files with a Config struct. These are more than the service's settings, but
    enough to find a misspelt name."""
    sources = [p for p in (HERE.parent / service / "src").rglob("*.rs") if re.search(r"^pub struct \w*Config ", p.read_text(), re.M)]
    if sources:
        # The settings `peer_tls` and `otlp`, which the services share.
        sources.append(HERE.parent / "common" / "src" / "tls" / "mod.rs")
        sources.append(HERE.parent / "common" / "src" / "telemetry" / "otlp.rs")
    return {name for source in sources for name in re.findall(r"(?<!#\[serde\(skip\)\]\n)^\s*pub (\w+):", source.read_text(), re.M)}


def keys(table):
    for key, value in table.items():
        yield key
        for inner in value if isinstance(value, list) else [value]:
            if isinstance(inner, dict):
                yield from keys(inner)


def settings_problems(manifests):
    """Settings files must be valid TOML, contain only settings that the service has, and contain no secrets."""
    for manifest in manifests:
        settings = manifest.get("data", {}) if manifest["kind"] == "ConfigMap" else {}
        for name, text in settings.items():
            service = name.removesuffix(".toml")
            if service == name:
                continue
            known = config_fields(service)
            if not known:
                yield f"{service}: found no `pub struct Config` in its sources"
            for key in keys(tomllib.loads(text)):
                if key not in known:
                    yield f"{name}: {service} has no setting `{key}`"
                if key in ("postgres_url", "redis_url", "master_key", "api_key", "webhook_secret", "password"):
                    yield f"{name}: `{key}` is a secret"


def main(binaries):
    rendered = {}
    for values in sorted((CHART / "ci").glob("*-values.yaml")):
        outputs = []
        for binary in binaries:
            name = f"{values.name} with {Path(binary).name}"
            check(f"lint {name}", helm(binary, "lint", "--strict", str(CHART), "--values", str(values))[1])
            text, problems = render(binary, values)
            check(f"template {name}", problems)
            outputs.append([m for m in yaml.safe_load_all(text) if m])
        check(f"{values.name}: all helm versions render the same", [] if all(o == outputs[0] for o in outputs) else ["they differ"])
        check(f"{values.name}: renders manifests", [] if outputs[0] else ["no manifests"])
        for version in KUBERNETES:
            check(f"{values.name} against Kubernetes {version}", schema_problems(outputs[0], version))
        for rule in rules.RULES:
            check(f"{values.name}: {rule.__doc__}", rule(outputs[0]))
        check(f"{values.name}: settings files", settings_problems(outputs[0]))
        rendered[values.name] = outputs[0]

    for name, change, mention in BROKEN_VALUES:
        for binary in binaries:
            _, problems = render(binary, CHART / "ci" / f"{name}-values.yaml", "--set", change)
            refusal = " ".join(problems)
            if not problems:
                problems = ["the chart accepted it"]
            elif mention not in refusal:
                problems = [f"the error message does not contain `{mention}`: {refusal}"]
            else:
                problems = []
            check(f"{name}-values.yaml broken by {change}, {Path(binary).name}", problems)

    for case in cases.CASES:
        text, problems = render(binaries[0], HERE / case.values, *(["--set", case.changes] if case.changes else []))
        if not problems:
            manifests = [m for m in yaml.load_all(text, yaml.CSafeLoader) if m]
            problems = [problem for rule in rules.RULES for problem in rule(manifests)]
            if (found := case.read(manifests)) != case.expected:
                problems.append(f"{found} instead of {case.expected}")
        check(f"{case.values}: {case.name}", problems)

    groups = {
        name: [group["name"] for m in manifests if m["kind"] == "PrometheusRule" for group in m["spec"]["groups"]]
        for name, manifests in rendered.items()
    }
    every = ["marquee-process", "marquee-region", "marquee-global", "marquee-platform"]
    wanted = {"global-values.yaml": every, "region-eu-values.yaml": every[:2], "minimal-values.yaml": []}
    check("each release has the alerts of its scope", [] if groups == wanted else [str(groups)])

    good = rendered["region-eu-values.yaml"]
    for rule, damage in rules.DAMAGES:
        manifests = copy.deepcopy(good)
        damage(manifests)
        check(f"`{rule.__name__}` detects {damage.__doc__}", [] if list(rule(manifests)) else ["it did not"])
    misfit = copy.deepcopy(next(m for m in good if m["kind"] == "Deployment"))
    misfit["spec"]["replica"] = 1
    check("the schemas detect an unknown field", [] if list(schema_problems([misfit], KUBERNETES[0])) else ["it did not"])

    explained = (CHART / "README.md").read_text()
    values = yaml.safe_load((CHART / "values.yaml").read_text())
    check("README.md mentions every value", [f"not `{key}`" for key in values if f"`{key}`" not in explained])

    reference = (HERE.parent / "docs" / "reference" / "settings.md").read_text()
    for service in ("global", "regional", "raft", "gateway"):
        unnamed = sorted(f for f in config_fields(service) if not re.search(rf"\b{f}\b", reference))
        check(f"docs/reference/settings.md mentions every setting of {service}", [f"not `{f}`" for f in unnamed])

    print(f"helm: {passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
