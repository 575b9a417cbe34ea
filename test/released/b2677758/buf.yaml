version: v2
modules:
  - path: proto
lint:
  use:
    - STANDARD
  except:
    # Answers of a service are the thing asked for (Workspace, Person), not a wrapper per call.
    - RPC_RESPONSE_STANDARD_NAME
    - RPC_REQUEST_RESPONSE_UNIQUE
breaking:
  use:
    # Events are JSON on the wire and stay in streams and outboxes: a renamed JSON field breaks a consumer.
    - FILE
