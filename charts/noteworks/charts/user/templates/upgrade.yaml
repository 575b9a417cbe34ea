{{- /*
Stops an upgrade between the charts noteworks and noteworks-platform, whose values are on different levels.
Helm renders this file first, so no other check gives advice that follows from the wrong values.
*/}}
{{- if and .Release.IsUpgrade (lookup "v1" "Service" .Release.Namespace (include "kit.fullname" .)) }}
{{- $wasPlatform := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-platform-chart" .Release.Name) }}
{{- $isPlatform := get .Values.global "oneRelease" }}
{{- if and $isPlatform (not $wasPlatform) }}
{{- fail (print "this is a release of the chart noteworks, whose values would be ignored here: "
  "upgrade it with that chart (docs/operate/upgrade.md#three-releases)") }}
{{- else if and $wasPlatform (not $isPlatform) }}
{{- fail "this is a release of the chart noteworks-platform, and would lose its operator: upgrade it with that chart" }}
{{- end }}
{{- end }}
