{{/*
The services' configuration files, without secrets. Strings are written as JSON strings, which are valid in TOML. Numbers
need `int`, because Helm parses them as floats.
*/}}

{{- define "marquee.config.peerTls" -}}
[peer_tls]
ca_file = "/etc/marquee-tls/ca.crt"
cert_file = "/etc/marquee-tls/tls.crt"
key_file = "/etc/marquee-tls/tls.key"
{{- end -}}

{{- define "marquee.config.globalGrpc" -}}
{{- if .Values.globalGrpcUrls -}}
global_grpc_urls = {{ .Values.globalGrpcUrls | toJson }}
{{- else -}}
global_grpc_url = {{ .Values.globalGrpcUrl | toJson }}
{{- end -}}
{{- end -}}

{{- define "marquee.config.global" -}}
listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8080"
grpc_listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8081"
ops_listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:9090"
log_format = {{ .Values.logFormat | toJson }}
issuer = {{ .Values.issuer | toJson }}
otlp = { url = {{ .Values.otlp.url | toJson }}, ratio = {{ float64 .Values.otlp.ratio }} }
regions = {{ include "marquee.regionNames" . }}
require_tls = {{ eq .Values.peerTls.http "required" }}
postgres_connections = {{ int (.Values.globalService.postgresConnections | default 12) }}
access_token_secs = {{ int .Values.globalService.accessTokenSecs }}
refresh_token_secs = {{ int .Values.globalService.refreshTokenSecs }}

{{ include "marquee.config.peerTls" . }}

[mail]
from = {{ .Values.mail.from | toJson }}
link_url = {{ .Values.mail.linkUrl | toJson }}
{{- if or (.Values.webhooks).allowedNetworks (.Values.webhooks).onlyAllowedNetworks }}

[webhooks]
allowed_networks = {{ .Values.webhooks.allowedNetworks | default list | toJson }}
only_allowed_networks = {{ .Values.webhooks.onlyAllowedNetworks | default false }}
{{- end }}
{{- with .Values.sms }}
{{- if .existingSecret }}

[sms]
provider = {{ .provider | toJson }}
provider_url = {{ .providerUrl | toJson }}
account = {{ .account | toJson }}
api_key_id = {{ .apiKeyId | toJson }}
sender = {{ .sender | toJson }}
profile = {{ .profile | toJson }}
{{- end }}
{{- end }}
{{- with .Values.bootstrapAdmin }}
{{- if .username }}

[bootstrap_admin]
username = {{ .username | toJson }}
email = {{ .email | toJson }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "marquee.config.gateway" -}}
region = {{ .Values.region | toJson }}
listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8080"
ops_listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:9090"
log_format = {{ .Values.logFormat | toJson }}
issuer = {{ .Values.issuer | toJson }}
otlp = { url = {{ .Values.otlp.url | toJson }}, ratio = {{ float64 .Values.otlp.ratio }} }
{{- if .Values.globalUrls }}
global_urls = {{ .Values.globalUrls | toJson }}
{{- else }}
global_url = {{ .Values.globalUrl | toJson }}
{{- end }}
{{ include "marquee.config.globalGrpc" . }}
registry_urls = {{ include "marquee.registryUrls" . }}
trusted_proxies = {{ .Values.gateway.trustedProxies | toJson }}
{{- if .Values.redis.caSecret }}
redis_ca_file = "/etc/marquee-ca/ca.crt"
{{- end }}

[upstream]
tls = {{ ne .Values.peerTls.http "accepted" }}

[server]
max_connections = {{ include "marquee.maxConnections" . }}

{{ include "marquee.config.peerTls" . }}
{{- $own := printf "http://%s:8080" (include "marquee.component" (list . "gateway")) }}
{{- with include "marquee.publicHosts" . | fromJsonArray }}
{{- $own = printf "https://%s" (first .) }}
{{- end }}
{{- $ownRegional := printf "http://%s:8080" (include "marquee.component" (list . "regional")) }}
{{- range .Values.regions }}

[[regions]]
name = {{ .name | toJson }}
display_name = {{ .displayName | default .name | toJson }}
gateway_url = {{ .gatewayUrl | default $own | toJson }}
regional_url = {{ .regionalUrl | default $ownRegional | toJson }}
{{- if and (hasKey . "latitude") (hasKey . "longitude") }}
latitude = {{ float64 .latitude }}
longitude = {{ float64 .longitude }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "marquee.config.regional" -}}
region = {{ .Values.region | toJson }}
regions = {{ include "marquee.regionNames" . }}
listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8080"
ops_listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:9090"
log_format = {{ .Values.logFormat | toJson }}
issuer = {{ .Values.issuer | toJson }}
otlp = { url = {{ .Values.otlp.url | toJson }}, ratio = {{ float64 .Values.otlp.ratio }} }
{{ include "marquee.config.globalGrpc" . }}
registry_urls = {{ include "marquee.registryUrls" . }}
require_tls = {{ eq .Values.peerTls.http "required" }}
hold_secs = {{ int .Values.regional.holdSecs }}
{{- if .Values.regional.synchronousStandby }}
postgres_synchronous_standby = true
{{- end }}
notices = {{ .Values.regional.notices }}

{{ include "marquee.config.peerTls" . }}

[replication]
listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8081"

[payments]
provider_url = {{ .Values.payments.providerUrl | toJson }}
timeout_ms = {{ int .Values.payments.timeoutMs }}
stripe.return_origins = {{ .Values.payments.returnOrigins | toJson }}
{{- end -}}

{{- define "marquee.config.raft" -}}
region = {{ .Values.region | toJson }}
data_dir = "/data"
listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:8081"
ops_listen = "{{ .Values.listenAddress | default "0.0.0.0" }}:9090"
log_format = {{ .Values.logFormat | toJson }}
bootstrap = {{ .Values.raft.bootstrap }}
heartbeat_ms = {{ int .Values.raft.heartbeatMs }}
election_min_ms = {{ int .Values.raft.electionMinMs }}
election_max_ms = {{ int .Values.raft.electionMaxMs }}

[liveness]
region_timeout_ms = {{ int .Values.raft.regionTimeoutMs }}

[moves]
drain_per_sec = {{ int .Values.raft.drainPerSec }}
home_per_sec = {{ int .Values.raft.homePerSec }}
home_after_ms = {{ int .Values.raft.homeAfterMs }}

{{ include "marquee.config.peerTls" . }}
{{- range include "marquee.peers" . | fromJsonArray }}

[[peers]]
id = {{ int .id }}
region = {{ .region | toJson }}
url = {{ .url | toJson }}
{{- end }}
{{- end -}}
