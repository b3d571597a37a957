"""What particular values must render: those of version 1, the Ingress, and the variables of containers."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import tomllib

Manifests = list[dict[str, Any]]


@dataclass(frozen=True)
class Case:
    """`values` is a file's path below this folder, and `changes` the argument of `--set`."""

    name: str
    values: str
    changes: str
    read: Callable[[Manifests], object]
    expected: object


def spec(manifests: Manifests, kind: str, name: str) -> Any:
    return next(m["spec"] for m in manifests if (m["kind"], m["metadata"]["name"]) == (kind, f"marquee-eu-{name}"))


def variables(manifests: Manifests) -> list[dict[str, Any]]:
    return list(spec(manifests, "StatefulSet", "regional")["template"]["spec"]["containers"][0]["env"])


def processes(manifests: Manifests) -> object:
    """The number of regional processes, their two URLs, and whether their common Service has unready ones."""
    values = {variable["name"]: variable.get("value") for variable in variables(manifests)}
    return (
        spec(manifests, "StatefulSet", "regional")["replicas"],
        values["MARQUEE_HTTP_URL"],
        values["MARQUEE_REPLICATION__ADVERTISE"],
        spec(manifests, "Service", "regional").get("publishNotReadyAddresses", False),
    )


def policies(manifests: Manifests) -> object:
    return sum(m["kind"] == "NetworkPolicy" for m in manifests)


def gateway_setting(name: str) -> Callable[[Manifests], object]:
    def read(manifests: Manifests) -> object:
        text = next(m["data"]["gateway.toml"] for m in manifests if "gateway.toml" in m.get("data", {}))
        return next(line.split(" = ")[1] for line in text.splitlines() if line.startswith(f"{name} = "))

    return read


def addresses_of_global(manifests: Manifests) -> object:
    """The settings of the gateway and of `regional` that name them."""
    files = {name: text for m in manifests for name, text in m.get("data", {}).items()}
    tables = (tomllib.loads(files[f"{service}.toml"]) for service in ("gateway", "regional"))
    return [{name: value for name, value in table.items() if name.startswith("global_")} for table in tables]


def public(manifests: Manifests) -> object:
    """The Ingress's hosts and their Secret, and the names and issuers of the certificates in that Secret."""
    ingress = spec(manifests, "Ingress", "gateway")
    secret = ingress["tls"][0]["secretName"]
    certificates = [m["spec"] for m in manifests if m["kind"] == "Certificate" and m["spec"]["secretName"] == secret]
    hosts = [rule["host"] for rule in ingress["rules"]]
    return hosts, secret, [(c["dnsNames"], c["issuerRef"]["name"]) for c in certificates]


def job_nodes(manifests: Manifests) -> object:
    pod = spec(manifests, "Job", "migrate")["template"]["spec"]
    return pod["nodeSelector"], pod["tolerations"]


def text_messages(manifests: Manifests) -> object:
    """The sender in the file of `global`, and the Secret of the provider's key."""
    text = next(m["data"]["global.toml"] for m in manifests if "global.toml" in m.get("data", {}))
    volumes = next(m for m in manifests if m["kind"] == "Deployment")["spec"]["template"]["spec"]["volumes"]
    secrets = (source["secret"] for volume in volumes if volume["name"] == "secrets" for source in volume["projected"]["sources"])
    secret = next(secret for secret in secrets if secret["items"][0]["path"] == "MARQUEE_SMS__API_KEY")
    return [line for line in text.splitlines() if line.startswith("sender")], secret["name"]


def webhook_networks(manifests: Manifests) -> object:
    text = next(m["data"]["global.toml"] for m in manifests if "global.toml" in m.get("data", {}))
    return [line for line in text.splitlines() if "allowed_networks" in line]


VERSION_1 = "version-1-values.yaml"
MINIMAL = "marquee/ci/minimal-values.yaml"
REGION = "marquee/ci/region-eu-values.yaml"
SERVICE = "http://regional.eu.internal.example"
OWN = "http://marquee-eu-regional-$(POD_ORDINAL)"
POD = ("http://$(POD_IP):8080", "http://$(POD_IP):8081")
ONE_NETWORK = "regional.service.type=ClusterIP,raft.podService.type=ClusterIP,networkPolicy.peerCidrs=null"
INGRESS = "ingress.enabled=true,ingress.hosts={tickets.example},gateway.trustedProxies={10.0.0.0/8}"
CONNECTIONS = gateway_setting("max_connections")
ONE_GRPC = {"global_grpc_url": "http://global.internal.example:8081"}
TWO_GRPC = {"global_grpc_urls": ["http://b:2", "http://a:2"]}

CASES = [
    Case(
        "one address of global",
        VERSION_1,
        "globalUrls=null,globalGrpcUrls=null",
        addresses_of_global,
        [{"global_url": "http://global.internal.example:8080", **ONE_GRPC}, ONE_GRPC],
    ),
    Case(
        "global in several regions",
        VERSION_1,
        "globalUrls={http://b:1,http://a:1},globalGrpcUrls={http://b:2,http://a:2}",
        addresses_of_global,
        [{"global_urls": ["http://b:1", "http://a:1"], **TWO_GRPC}, TWO_GRPC],
    ),
    Case("one region", MINIMAL, "", processes, (2, f"{OWN}:8080", f"{OWN}:8081", False)),
    Case("several clusters", VERSION_1, "", processes, (1, f"{SERVICE}:8080", f"{SERVICE}:8081", True)),
    Case("one network", VERSION_1, ONE_NETWORK, processes, (2, *POD, False)),
    Case(
        "addresses of pods",
        VERSION_1,
        f"regional.replicas=3,regional.processUrl={POD[0]},regional.replicationUrl={POD[1]}",
        processes,
        (3, *POD, False),
    ),
    Case(
        "fixed addresses",
        VERSION_1,
        "regional.processUrl=http://eu.example:1,regional.replicationUrl=http://eu.example:2",
        processes,
        (1, "http://eu.example:1", "http://eu.example:2", True),
    ),
    Case("policies of one region", MINIMAL, "", policies, 3),
    Case("policies in one cluster", VERSION_1, ONE_NETWORK, policies, 3),
    Case("unknown peers", VERSION_1, "networkPolicy.enabled=null,networkPolicy.peerCidrs=null", policies, 0),
    Case("known peers", VERSION_1, "networkPolicy.enabled=null", policies, 3),
    Case("the default memory", MINIMAL, "", CONNECTIONS, "10922"),
    Case("little memory", MINIMAL, "gateway.resources.limits.memory=128Mi", CONNECTIONS, "1092"),
    Case("a fraction of memory", MINIMAL, "gateway.resources.limits.memory=1.5Gi", CONNECTIONS, "45875"),
    Case("memory in bytes", MINIMAL, "gateway.resources.limits.memory=1000000000", CONNECTIONS, "25998"),
    Case(
        "--reuse-values, which leaves out the defaults of new values",
        MINIMAL,
        "ingress=null,listenAddress=null,podDisruptionBudget.unhealthyPodEvictionPolicy=null",
        gateway_setting("listen"),
        '"0.0.0.0:8080"',
    ),
    Case(
        "text messages",
        "marquee/ci/global-values.yaml",
        "sms.provider=twilio,sms.account=AC1,sms.sender=Marquee,sms.existingSecret=twilio",
        text_messages,
        (['sender = "Marquee"'], "twilio"),
    ),
    Case(
        "networks for webhooks",
        "marquee/ci/global-values.yaml",
        "webhooks.allowedNetworks[0]=10.8.0.0/24",
        webhook_networks,
        ['allowed_networks = ["10.8.0.0/24"]', "only_allowed_networks = false"],
    ),
    Case("IPv6", MINIMAL, "listenAddress=[::]", gateway_setting("listen"), '"[::]:8080"'),
    Case(
        "an issued public certificate",
        REGION,
        "",
        public,
        (["eu.tickets.example"], "marquee-eu-public-tls", [(["eu.tickets.example"], "letsencrypt")]),
    ),
    Case("one's own certificate", MINIMAL, f"{INGRESS},ingress.tls.secretName=own", public, (["tickets.example"], "own", [])),
    Case("the public URL", MINIMAL, INGRESS, gateway_setting("gateway_url"), '"https://tickets.example"'),
    Case(
        "replaced variables",
        MINIMAL,
        "regional.extraEnv[0].name=MARQUEE_HTTP_URL,regional.extraEnv[0].value=x,regional.extraEnv[1].name=POD_IP",
        lambda manifests: [v.get("value", "field") for v in variables(manifests) if v["name"] in ("POD_IP", "MARQUEE_HTTP_URL")],
        ["field", "x"],
    ),
    Case(
        "the nodes of the migration",
        MINIMAL,
        "regional.nodeSelector.pool=tickets,regional.tolerations[0].key=tickets",
        job_nodes,
        ({"pool": "tickets"}, [{"key": "tickets"}]),
    ),
]
