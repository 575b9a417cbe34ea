{{/*
kit.unknownKeys (list $values $known "path."): a warning for each key that $known lacks. $known is a part of
files/keys.json, in which a key without a map takes any value.
*/}}
{{- define "kit.unknownKeys" -}}
{{- $known := index . 1 -}}
{{- $path := index . 2 -}}
{{- $isSetting := hasSuffix "settings." $path -}}
{{- $ofLibraries := "^(GO(GC|DEBUG|MAXPROCS|MEMLIMIT|TRACEBACK)|(AWS|OTEL|SSL|GRPC)_.+|PG[A-Z]+|(HTTPS?|NO)_PROXY|TZ|TMPDIR)$" -}}
{{- range $key, $value := index . 0 -}}
{{- $inner := get $known $key -}}
{{- if and (kindIs "map" $inner) (kindIs "map" $value) -}}
{{- include "kit.unknownKeys" (list $value $inner (print $path $key ".")) -}}
{{- else if and (kindIs "map" $inner) $value }}
WARNING: {{ $path }}{{ $key }} should be a map. Dedicated stacks become StackInvalid with it.
{{- else if and $isSetting $inner (regexMatch "^[0-9]+[dw]$" (toString $value)) }}
WARNING: {{ $path }}{{ $key }} is {{ $value }}, but the largest unit of a duration is h, as in 720h.
{{- else if $inner -}}
{{- else if not $isSetting }}
WARNING: {{ $path }}{{ $key }} is no value of the chart noteworks. Dedicated stacks become StackInvalid with it.
{{- else if not (or (get $known (trimSuffix "_FILE" $key)) (regexMatch $ofLibraries $key)) }}
WARNING: {{ $path }}{{ $key }} is no setting of this program, and has no effect. See docs/reference/settings.md.
{{- end -}}
{{- end -}}
{{- end -}}

{{/* kit.stackWarnings (list $values $known "path."), for values of the chart noteworks. */}}
{{- define "kit.stackWarnings" -}}
{{- $values := index . 0 -}}
{{- $path := index . 2 -}}
{{- if $path -}}
{{- include "kit.unknownKeys" . -}}
{{- else -}}{{/* The schemas have checked all other keys. */}}
{{- range $name := list "user" "note" "gateway" -}}
{{- $known := dig $name "settings" dict (index $ 1) -}}
{{- include "kit.unknownKeys" (list (dig $name "settings" dict $values) $known (print $name ".settings.")) -}}
{{- end -}}
{{- end -}}
{{- $postgres := include "kit.mapAt" (list $values "postgres") | fromYaml -}}
{{- $named := get (include "kit.mapAt" (list $postgres "image") | fromYaml) "tag" | toString | regexFind "^[0-9]+" -}}
{{- $major := get $postgres "majorVersion" | default 18 | toString -}}
{{- if and $path $named (ne $named $major) }}
WARNING: {{ $path }}postgres.image.tag names PostgreSQL {{ $named }}, which cannot open the data of {{ $major }}. Dedicated stacks become StackInvalid with it.
{{- end -}}
{{- $mirror := get (include "kit.mapAt" (list $values "global") | fromYaml) "imageMirror" -}}
{{- $image := get (include "kit.mapAt" (list $postgres "cloudnativepg") | fromYaml) "imageName" -}}
{{- if and $mirror (eq (get $postgres "mode" | toString) "cloudnativepg") (not $image) }}
WARNING: CloudNativePG's image is not from docker.io, so global.imageMirror does not apply to it. Set {{ $path }}postgres.cloudnativepg.imageName to the one in your mirror.
{{- end -}}
{{- end -}}

{{/* kit.mapAt (list $values "key"): that value if it is a map. No schema has checked stacks.values. */}}
{{- define "kit.mapAt" -}}
{{- $value := get (index . 0) (index . 1) -}}
{{- if kindIs "map" $value }}{{ toYaml $value }}{{ end -}}
{{- end -}}
