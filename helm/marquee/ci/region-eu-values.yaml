# One of three regions, with all optional features enabled.
role: regional
region: eu
regions:
  - { name: eu, displayName: Europe, gatewayUrl: "https://eu.tickets.example", regionalUrl: "http://regional.eu.internal.example:8080", latitude: 50.1, longitude: 8.7 }
  - { name: us, displayName: United States, gatewayUrl: "https://us.tickets.example", regionalUrl: "http://regional.us.internal.example:8080" }
  - { name: ap, displayName: Asia Pacific, gatewayUrl: "https://ap.tickets.example", regionalUrl: "http://regional.ap.internal.example:8080" }
globalUrls:
  - http://global.eu.internal.example:8080
  - http://global.us.internal.example:8080
  - http://global.ap.internal.example:8080
globalGrpcUrls:
  - http://global.eu.internal.example:8081
  - http://global.us.internal.example:8081
  - http://global.ap.internal.example:8081
peerTls: { issuer: { name: marquee, kind: ClusterIssuer } }
image: { repository: registry.example/marquee, tag: "0.4.0" }
imagePullSecrets: [{ name: registry }]
postgres: { existingSecret: eu-db-app, key: uri, caSecret: postgres-ca }
redis: { existingSecret: eu-redis, key: url, caSecret: redis-ca }
masterKey: { existingSecret: eu-keys, key: master-key }
payments:
  providerUrl: https://payments.example/v1
  timeoutMs: 3000
  existingSecret: eu-payments
  returnOrigins: [https://tickets.example]
  stripeAccounts:
    main: { existingSecret: stripe-main }
    north: { existingSecret: stripe-north, cinemas: [cin_06gvh7euohpghdtdfvp91hqd08] }
    south: { existingSecret: stripe-south, company: cmp_06gvh7euohpghdtdfvp91hqd08 }
gateway:
  replicas: 3
  autoscaling: { enabled: true, maxReplicas: 20 }
  trustedProxies: ["10.0.0.0/8"]
  extraEnv: [{ name: RUST_LOG, value: info }]
ingress:
  enabled: true
  className: traefik
  tls: { issuer: { name: letsencrypt, kind: ClusterIssuer } }
regional:
  processUrl: http://regional-$(POD_ORDINAL).eu.internal.example:8080
  replicationUrl: http://regional-$(POD_ORDINAL).eu.internal.example:8081
  podService: { type: LoadBalancer, annotations: { external-dns.alpha.kubernetes.io/hostname: "regional-{ordinal}.eu.internal.example" } }
  service: { type: LoadBalancer, annotations: { external-dns.alpha.kubernetes.io/hostname: regional.eu.internal.example } }
raft:
  nodeIdPrefix: 1
  bootstrap: true
  peers:
    - { id: 10, region: eu, url: "http://raft.eu.internal.example:8081" }
    - { id: 20, region: us, url: "http://raft.us.internal.example:8081" }
    - { id: 30, region: ap, url: "http://raft.ap.internal.example:8081" }
  storage: { size: 2Gi, storageClassName: fast }
  podService: { type: LoadBalancer, annotations: { external-dns.alpha.kubernetes.io/hostname: raft.eu.internal.example } }
migrate:
  useHelmHooks: false
  annotations: { argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/hook-delete-policy: BeforeHookCreation }
networkPolicy:
  enabled: true
  peerCidrs: ["10.0.0.0/8"]
serviceMonitor:
  enabled: true
  labels: { release: prometheus }
prometheusRule:
  enabled: true
  labels: { release: prometheus }
  scope: release
dashboard:
  enabled: true
wallet: { appleSecret: apple-wallet, googleSecret: google-wallet }
