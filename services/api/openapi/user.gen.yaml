package: userrest
output: ../gen/rest/userrest/user.gen.go
generate:
  models: true
  gin-server: true
  strict-server: true
import-mapping:
  common.yaml: noteworks.dev/services/api/gen/rest/commonrest
output-options:
  skip-prune: true # a member of problems has a schema that no operation names
