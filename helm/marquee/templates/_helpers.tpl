{{- define "marquee.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- $name := default .Chart.Name .Values.nameOverride -}}
{{- (contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name)) | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{/* (list root component) → the name of the component's objects */}}
{{- define "marquee.component" -}}
{{- printf "%s-%s" (include "marquee.fullname" (index . 0)) (index . 1) -}}
{{- end -}}

{{/* (list root component) → the name of the Secret with the component's certificate */}}
{{- define "marquee.tlsSecret" -}}
{{- printf "%s-tls" (include "marquee.component" .) -}}
{{- end -}}

{{/* (list root component) */}}
{{- define "marquee.selector" -}}
app.kubernetes.io/name: {{ default (index . 0).Chart.Name (index . 0).Values.nameOverride }}
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{/* (list root component) */}}
{{- define "marquee.labels" -}}
{{ include "marquee.selector" . }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
app.kubernetes.io/part-of: marquee
app.kubernetes.io/managed-by: {{ (index . 0).Release.Service }}
helm.sh/chart: {{ printf "%s-%s" (index . 0).Chart.Name (index . 0).Chart.Version }}
{{- end -}}

{{- define "marquee.image" -}}
{{- with .Values.image -}}
{{- if .digest -}}
{{ .repository }}@{{ .digest }}
{{- else -}}
{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "marquee.serviceAccountName" -}}
{{- $made := .Values.serviceAccount.create | ternary (include "marquee.fullname" .) "default" -}}
{{- .Values.serviceAccount.name | default $made -}}
{{- end -}}

{{/* The components of this release's role, space-separated. */}}
{{- define "marquee.components" -}}
{{- eq .Values.role "global" | ternary "global" "gateway regional raft" -}}
{{- end -}}

{{/* component → the key of its values; not `global`, which is reserved by Helm. */}}
{{- define "marquee.valuesKey" -}}
{{- eq . "global" | ternary "globalService" . -}}
{{- end -}}

{{/* An environment variable from a Secret: (list name secret key) */}}
{{- define "marquee.secretEnv" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef:
      name: {{ index . 1 }}
      key: {{ index . 2 }}
{{- end -}}

{{/* The name of a Secret → a volume with its authority's certificate, and without any private key in it */}}
{{- define "marquee.caVolume" -}}
- name: ca
  secret:
    secretName: {{ . }}
    items: [{ key: ca.crt, path: ca.crt }]
{{- end -}}

{{/* Environment variables as YAML → the same, but those from Secrets name a file, which Kubernetes updates in a running pod */}}
{{- define "marquee.envWithFiles" -}}
{{- $env := list -}}
{{- range fromYamlArray . -}}
{{- if dig "valueFrom" "secretKeyRef" "" . -}}
{{- $env = append $env (dict "name" .name "value" (printf "file:/etc/marquee-secrets/%s" .name)) -}}
{{- else -}}
{{- $env = append $env . -}}
{{- end -}}
{{- end -}}
{{- toYaml $env -}}
{{- end -}}

{{/* Environment variables as YAML → the volume with these files */}}
{{- define "marquee.secretsVolume" -}}
- name: secrets
  projected:
    defaultMode: 0440
    sources:
      {{- range $variable := fromYamlArray . }}
      {{- with dig "valueFrom" "secretKeyRef" "" $variable }}
      - secret:
          name: {{ .name }}
          items: [{ key: {{ .key | quote }}, path: {{ $variable.name }} }]
      {{- end }}
      {{- end }}
{{- end -}}

{{- define "marquee.postgresEnv" -}}
{{- $secret := .Values.postgres.existingSecret | default (printf "%s-postgres" (include "marquee.fullname" .)) -}}
{{ include "marquee.secretEnv" (list "MARQUEE_POSTGRES_URL" $secret .Values.postgres.key) }}
{{- end -}}

{{/* (list root component) → the environment variables with the component's secrets */}}
{{- define "marquee.env" -}}
{{- $root := index . 0 -}}
{{- $component := index . 1 -}}
{{- $values := $root.Values -}}
{{- $full := include "marquee.fullname" $root -}}
{{- if has $component (list "global" "regional") }}
{{ include "marquee.postgresEnv" $root }}
{{ include "marquee.secretEnv" (list "MARQUEE_MASTER_KEY" ($values.masterKey.existingSecret | default (printf "%s-keys" $full)) $values.masterKey.key) }}
{{- end }}
{{- if eq $component "gateway" }}
{{ include "marquee.secretEnv" (list "MARQUEE_REDIS_URL" ($values.redis.existingSecret | default (printf "%s-redis" $full)) $values.redis.key) }}
{{- end }}
{{- if eq $component "regional" }}
{{- with ($values.wallet).appleSecret }}
{{ include "marquee.secretEnv" (list "MARQUEE_WALLET__APPLE_PEM" . "pem") }}
{{- end }}
{{- with ($values.wallet).googleSecret }}
{{ include "marquee.secretEnv" (list "MARQUEE_WALLET__GOOGLE_ISSUER_ID" . "issuer-id") }}
{{ include "marquee.secretEnv" (list "MARQUEE_WALLET__GOOGLE_ACCOUNT" . "account") }}
{{ include "marquee.secretEnv" (list "MARQUEE_WALLET__GOOGLE_PEM" . "pem") }}
{{- end }}
{{- range $name, $account := $values.payments.stripeAccounts }}
{{- $prefix := printf "MARQUEE_PAYMENTS__STRIPE__ACCOUNTS__%s__" (upper $name) }}
{{ include "marquee.secretEnv" (list (print $prefix "SECRET_KEY") $account.existingSecret "secret-key") }}
{{ include "marquee.secretEnv" (list (print $prefix "WEBHOOK_SECRET") $account.existingSecret "webhook-secret") }}
- name: {{ $prefix }}CINEMAS
  value: {{ $account.cinemas | default list | toJson | quote }}
{{- with $account.company }}
- name: {{ $prefix }}COMPANY
  value: {{ . | quote }}
{{- end }}
{{- else }}
{{- $secret := $values.payments.existingSecret | default (printf "%s-payments" $full) }}
{{ include "marquee.secretEnv" (list "MARQUEE_PAYMENTS__API_KEY" $secret $values.payments.apiKeyKey) }}
{{ include "marquee.secretEnv" (list "MARQUEE_PAYMENTS__WEBHOOK_SECRET" $secret $values.payments.webhookSecretKey) }}
{{- end }}
# Each process must register with its own address: opening a session ends the earlier session with the same address.
- name: POD_ORDINAL
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
{{- $processes := include "marquee.processes" $root | fromJson }}
- name: MARQUEE_HTTP_URL
  value: {{ $processes.processUrl | quote }}
- name: MARQUEE_REPLICATION__ADVERTISE
  value: {{ $processes.replicationUrl | quote }}
{{- end }}
{{- if and (eq $component "global") $values.bootstrapAdmin.username }}
{{- $secret := $values.bootstrapAdmin.existingSecret | default (printf "%s-admin" $full) }}
{{ include "marquee.secretEnv" (list "MARQUEE_BOOTSTRAP_ADMIN__PASSWORD" $secret $values.bootstrapAdmin.passwordKey) }}
{{- end }}
{{- if and (eq $component "global") $values.mail.existingSecret }}
{{ include "marquee.secretEnv" (list "MARQUEE_MAIL__SMTP_URL" $values.mail.existingSecret $values.mail.smtpUrlKey) }}
{{- end }}
{{- if and (eq $component "global") ($values.sms).existingSecret }}
{{ include "marquee.secretEnv" (list "MARQUEE_SMS__API_KEY" $values.sms.existingSecret $values.sms.apiKeyKey) }}
{{- end }}
{{- if eq $component "raft" }}
# The node id is the prefix followed by the pod's ordinal: 1 and 0 give 10.
- name: POD_ORDINAL
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
- name: MARQUEE_NODE_ID
  value: "{{ int $values.raft.nodeIdPrefix }}$(POD_ORDINAL)"
{{- end }}
{{- end -}}

{{/* (list root component) → the container's variables, each name once, as server-side apply requires. `extraEnv` replaces
the chart's variables, except those that others refer to, which must come first. */}}
{{- define "marquee.containerEnv" -}}
{{- $extra := (index (index . 0).Values (include "marquee.valuesKey" (index . 1))).extraEnv | default list -}}
{{- $env := list -}}
{{- range $own := include "marquee.env" . | include "marquee.envWithFiles" | fromYamlArray -}}
{{- $others := list -}}
{{- range $extra -}}{{- if ne .name $own.name -}}{{- $others = append $others . -}}{{- end -}}{{- end -}}
{{- if or (hasPrefix "POD_" $own.name) (eq (len $others) (len $extra)) -}}
{{- $env = append $env $own -}}
{{- $extra = $others -}}
{{- end -}}
{{- end -}}
{{- concat $env $extra | toYaml -}}
{{- end -}}

{{/* A quantity of memory, such as 512Mi, 1.5Gi or 1G → kibibytes */}}
{{- define "marquee.kibibytes" -}}
{{- $text := kindIs "string" . | ternary (toString .) (int64 . | toString) -}}
{{- $number := regexFind "^[0-9.]+" $text -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := get $units (trimPrefix $number $text) -}}
{{- if not $unit -}}{{- fail (printf "%s is not a quantity of memory" $text) -}}{{- end -}}
{{- divf (mulf $number $unit) 1024 | int64 -}}
{{- end -}}

{{/* The number of connections for which the gateway's memory limit is enough: 30 KiB each, besides 192 MiB for the process and
buffered bodies. A limit below 256 MiB leaves them a quarter. */}}
{{- define "marquee.maxConnections" -}}
{{- $limit := include "marquee.kibibytes" .Values.gateway.resources.limits.memory | int64 -}}
{{- div (max (sub $limit (mul 192 1024)) (div $limit 4)) 30 -}}
{{- end -}}

{{/* The registry's voters as JSON: `raft.peers`, or this release's voters. */}}
{{- define "marquee.peers" -}}
{{- if .Values.raft.peers -}}
{{- .Values.raft.peers | toJson -}}
{{- else -}}
{{- $peers := list -}}
{{- range $i := until (int .Values.raft.replicas) -}}
{{- $url := printf "http://%s-%d:8081" (include "marquee.component" (list $ "raft")) $i -}}
{{- $peers = append $peers (dict "id" (printf "%d%d" (int $.Values.raft.nodeIdPrefix) $i | int) "region" $.Values.region "url" $url) -}}
{{- end -}}
{{- $peers | toJson -}}
{{- end -}}
{{- end -}}

{{/* The voters' URLs as a TOML list, starting with this region's. */}}
{{- define "marquee.registryUrls" -}}
{{- $near := list -}}
{{- $far := list -}}
{{- range include "marquee.peers" . | fromJsonArray -}}
{{- if eq .region $.Values.region -}}{{- $near = append $near .url -}}{{- else -}}{{- $far = append $far .url -}}{{- end -}}
{{- end -}}
{{- concat $near $far | toJson -}}
{{- end -}}

{{- define "marquee.regionNames" -}}
{{- $names := list -}}
{{- range .Values.regions -}}{{- $names = append $names .name -}}{{- end -}}
{{- $names | toJson -}}
{{- end -}}
