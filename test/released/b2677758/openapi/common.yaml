openapi: 3.1.0
info:
  title: Noteworks, shared shapes
  version: 1.0.0
  license: { name: Apache-2.0, identifier: Apache-2.0 }
paths: {}
components:
  parameters:
    Cursor:
      name: cursor
      in: query
      description: nextCursor of the page before. Opaque.
      schema: { type: string, maxLength: 1024 }
    Limit:
      name: limit
      in: query
      description: How many items a page holds.
      schema: { type: integer, minimum: 1, maximum: 100, default: 50 }
  schemas:
    Problem:
      description: An error, RFC 9457. `code` is stable; `detail` is for people.
      type: object
      required: [type, title, status, code]
      properties:
        type: { type: string, examples: ["about:blank"] }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        code: { type: string, examples: [invalid-json, not-found, stale] }
        field: { type: string, description: "The field at fault, as a path: `tags[3]`." }
        traceId: { type: string, description: Include it when you report the error. }
        traceRecorded: { type: boolean, description: "The server failed, and has recorded the trace." }
    NewOwner:
      type: object
      required: [userId]
      additionalProperties: false
      properties:
        userId: { type: string, description: An active person who is no guest. }
    NoteRef:
      type: object
      required: [id, title]
      properties:
        id: { type: string }
        title: { type: string }
    Who:
      description: A person as others see them.
      type: object
      required: [id, name]
      properties:
        id: { type: string }
        name: { type: string, description: Empty when the name is not known yet. }
        assistant: { type: boolean, description: "Present and true for the author of a comment or a version that their assistant wrote." }
  responses:
    Problem:
      description: The request was refused or failed.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
