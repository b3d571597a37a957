# A release of this chart is either one region of a platform or its global part; see README.md.
# The chart installs no databases, Redis or Secrets. It refers to existing Secrets.

# regional: gateway, regional and raft of one region. global: accounts, policy and catalogue of the whole platform.
role: regional

# The name of this release's region, which must be in `regions`. Not used with role global.
region: eu

# All regions of the platform; must be the same in every release. An empty URL stands for this release's own Service, which
# only its own cluster can reach. With more than one region, set URLs that every region can reach.
regions:
  - name: eu
    displayName: Europe
    # The URL at which customers reach the region's gateway.
    gatewayUrl: ""
    # The URL at which the gateways of all regions reach the region's `regional` service.
    regionalUrl: ""
    # Location in degrees, used to find the region nearest to a customer. Optional.
    # latitude: 50.1
    # longitude: 8.7

# Addresses of the global service. The defaults are those of a global release named `marquee` in the same namespace.
globalUrl: http://marquee-global:8080
globalGrpcUrl: http://marquee-global:8081
# With a global release in several regions: the addresses of all of them, the nearest first. They replace the two above.
globalUrls: []
globalGrpcUrls: []

# Certificates for mutual TLS on every gRPC port, issued by one authority for the whole platform.
# Each component reads a Secret `<fullname>-<component>-tls` with ca.crt, tls.crt and tls.key.
peerTls:
  # The cert-manager issuer that creates these Secrets. If the name is empty, you must create them yourself, for example
  # with `marquee certificates`.
  issuer:
    name: ""
    kind: Issuer
  # TLS from gateways to `regional` and `global`. accepted: the services accept it. used: the gateways also use it. required:
  # the services also reject other connections. A running platform takes one step at a time, each in all releases.
  http: required

# The issuer in every access token, which every service checks; must be the same in every release.
issuer: marquee

# The address on which the services listen in their pods; "[::]" in a cluster with IPv6.
listenAddress: 0.0.0.0

# json or text
logFormat: json

# Export of traces to an OpenTelemetry collector, such as http://collector:4318. An empty URL switches it off.
otlp:
  url: ""
  # The share of traces that is exported; must be the same in every release.
  ratio: 0.01

image:
  repository: marquee
  # Default: the chart's appVersion.
  tag: ""
  # Takes precedence over the tag: sha256:…
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""

# Existing Secrets. The default names are `<fullname>-postgres`, `-redis`, `-keys`, `-payments` and `-admin`.
postgres:
  existingSecret: ""
  # A URL: postgres://user:password@host:5432/database
  key: uri
  # A Secret with the server's authority in `ca.crt`. To use it, end the URL with
  # ?sslmode=verify-full&sslrootcert=/etc/marquee-ca/ca.crt
  caSecret: ""
redis:
  existingSecret: ""
  # A URL: redis://:password@host:6379
  key: url
  # A Secret with the server's authority in `ca.crt`. The URL must then start with rediss://.
  caSecret: ""
masterKey:
  existingSecret: ""
  # Encrypts private keys at rest. Random, at least 16 characters. If it is lost, the signing keys are lost too.
  key: master-key

payments:
  # The test provider (`marquee test-provider`). It is not used if `stripeAccounts` has an entry.
  providerUrl: http://payments:8080
  timeoutMs: 2000
  existingSecret: ""
  apiKeyKey: api-key
  webhookSecretKey: webhook-secret
  # Stripe accounts by name, the same in all regions. Each Secret has the keys `secret-key` and `webhook-secret`.
  # One account may omit `cinemas`; it receives the payments of all other cinemas.
  #   main: { existingSecret: stripe-main }
  #   north: { existingSecret: stripe-north, cinemas: [cin_…] }
  #   south: { existingSecret: stripe-south, company: cmp_… }
  stripeAccounts: {}
  # The origins to which Stripe may redirect customers, the same in all regions. Required with live keys.
  returnOrigins: []

# role global: creates this admin if there is none. With an empty username, no admin is created.
bootstrapAdmin:
  username: ""
  email: ""
  existingSecret: ""
  passwordKey: password

# role global: outgoing mail, such as verification links. Without a Secret no mail is sent.
mail:
  from: Marquee <no-reply@marquee.example>
  # A gateway's public URL, for links to its pages. If it is empty, mails contain codes without links.
  linkUrl: ""
  existingSecret: ""
  # A URL: smtp://user:password@host:587?tls=required, or smtps://…
  smtpUrlKey: smtp-url

# role region: passes for wallets (docs/operating/wallets.md), the same in all regions.
wallet:
  # A Secret with the key `pem`.
  appleSecret: ""
  # A Secret with the keys `issuer-id`, `account` and `pem`.
  googleSecret: ""

# role global: text messages (docs/operating/messages.md). They need a Secret with the provider's key.
sms:
  # twilio, telnyx, or generic with providerUrl.
  provider: generic
  providerUrl: ""
  # Twilio's account SID, and the SID of an API key unless the Secret has the auth token.
  account: ""
  apiKeyId: ""
  # A number in quotes, or a name.
  sender: ""
  # Twilio's messaging service, or Telnyx's messaging profile.
  profile: ""
  existingSecret: ""
  apiKeyKey: api-key

# role global: where webhooks may go (docs/integrating/webhooks.md). The chart's network policies limit no outgoing connection.
webhooks:
  # Networks besides the public ones, such as 10.8.0.0/24. Every manager can reach them, so never name the cluster's own.
  allowedNetworks: []
  # No public address is called, and no name is looked up.
  onlyAllowedNetworks: false

# role global
globalService:
  replicas: 2
  # Of each process. With the other defaults, `global` and one region fit the 100 connections of one Postgres server.
  postgresConnections: 12
  accessTokenSecs: 600
  refreshTokenSecs: 2592000
  service:
    type: ClusterIP
    annotations: {}
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# role regional
gateway:
  replicas: 2
  # Addresses or networks whose X-Forwarded-For header is trusted: those of your load balancer.
  trustedProxies: []
  service:
    type: ClusterIP
    annotations: {}
  # Adds gateways, from `replicas` on, while they use more than this part of their processor requests.
  autoscaling:
    enabled: false
    maxReplicas: 10
    cpuPercent: 70
  # The memory limit determines how many connections a gateway accepts: 30 KiB each, besides 192 MiB.
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }
  # All other settings, as MARQUEE_…, with two underscores between levels.
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# role regional: HTTPS for customers, which sign-in needs. Set gateway.trustedProxies to the network of the controller.
ingress:
  enabled: false
  # Empty: the cluster's default.
  className: ""
  # Default: the host of this region's gatewayUrl.
  hosts: []
  annotations: {}
  tls:
    # false: the controller has the certificate, for example from a cloud's annotation.
    enabled: true
    # The Secret with tls.crt and tls.key. Default: `<fullname>-public-tls`.
    secretName: ""
    # The cert-manager issuer, such as one for Let's Encrypt, that creates it. If the name is empty, you must create it.
    issuer:
      name: ""
      kind: ClusterIssuer

# role regional
regional:
  # Gateways send all requests for a show to the same process, and to another one while that is replaced.
  # Default: 2, or 1 if the URLs below are the same for all processes.
  replicas: null
  # The URL at which the gateways of all regions reach one process; $(POD_ORDINAL) is 0, 1 and so on, $(POD_IP) the pod's
  # address. Default with one region: the process's own Service. README.md has the defaults with several.
  processUrl: ""
  # The same for processes of other regions, which replicate journals.
  replicationUrl: ""
  # Each process has its own Service. In annotations, `{ordinal}` stands for the process's number.
  podService:
    type: ClusterIP
    annotations: {}
  # How long unpaid seats stay reserved.
  holdSecs: 600
  # Whether every commit waits for the standby that a failover promotes. With one region, sales then continue on it.
  synchronousStandby: false
  # Whether customers are notified about their orders, by mail and, where that is set up, by text message.
  notices: true
  service:
    type: ClusterIP
    annotations: {}
  resources:
    requests: { cpu: 200m, memory: 256Mi }
    limits: { memory: 1Gi }
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# role regional: this region's voters of the ownership registry.
raft:
  replicas: 1
  # A voter's id is this prefix followed by the pod's ordinal: 1 and 0 give 10. The prefix must differ between regions.
  nodeIdPrefix: 1
  # The voters of all regions as {id, region, url}; must be the same in every release. Empty: only this release's voters.
  peers: []
  # Must be true in exactly one release of the platform; it can stay true.
  bootstrap: true
  # heartbeatMs: at least the longest round trip between voters. electionMinMs: at least ten round trips. electionMaxMs: at
  # most twice electionMinMs. Must be the same in every release, because each voter uses a part of the range.
  heartbeatMs: 200
  electionMinMs: 1500
  electionMaxMs: 3000
  # A region is considered lost if for this long none of its processes has reported a write to its Postgres. Other regions
  # then take over its shows.
  regionTimeoutMs: 3000
  # When the region has been well again for homeAfterMs, its shows move back, homePerSec shows per second.
  homeAfterMs: 30000
  homePerSec: 10
  # Shows per second that move away from a region that is being drained.
  drainPerSec: 50
  storage:
    size: 1Gi
    # Empty: the cluster's default.
    storageClassName: ""
  # Each voter has its own Service, at which the other voters reach it. In annotations, `{ordinal}` stands for the pod's number.
  podService:
    type: ClusterIP
    annotations: {}
  resources:
    requests: { cpu: 100m, memory: 64Mi }
    limits: { memory: 256Mi }
  extraEnv: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

migrate:
  # true: the Job runs as a Helm hook before each install and upgrade. false: the Job is an ordinary object, for deployment
  # tools with hooks of their own, which can be set in `annotations`.
  useHelmHooks: true
  annotations: {}
  activeDeadlineSeconds: 600
  backoffLimit: 3
  resources:
    requests: { cpu: 50m, memory: 64Mi }
    limits: { memory: 256Mi }

serviceAccount:
  create: true
  # Default: the release's fullname if `create` is true, else `default`.
  name: ""
  annotations: {}

# How long a pod continues to serve requests after its termination has begun, until no client sends it new ones.
preStopSleepSeconds: 10
# Must be at least preStopSleepSeconds + 25.
terminationGracePeriodSeconds: 45

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

podDisruptionBudget:
  enabled: true
  # With IfHealthyBudget, pods that are not ready, for example during an outage of Postgres, block the drain of their nodes.
  unhealthyPodEvictionPolicy: AlwaysAllow

# Restricts incoming connections to the pods. Outgoing connections are not restricted.
networkPolicy:
  # Default: true with one region, or if peerCidrs is set.
  enabled: null
  # Networks from which other clusters connect to regional, raft and global.
  peerCidrs: []
  # Namespaces whose pods may connect to the operations port, to scrape metrics.
  monitoringNamespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: monitoring

serviceMonitor:
  enabled: false
  labels: {}
  interval: 15s

# Alerts for the Prometheus operator; docs/operating/runbook.md explains each.
prometheusRule:
  enabled: false
  labels: {}
  # release: alerts about this release, for a Prometheus in its own cluster. platform: all alerts, for a Prometheus that has
  # the metrics of all releases; enable it in one of them.
  scope: release

# A dashboard for Grafana: a ConfigMap with the label by which Grafana's sidecar finds it.
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"
