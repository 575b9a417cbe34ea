openapi: 3.1.0
info:
  title: Noteworks, notes
  version: 1.0.0
  description: Notes, who may see them, and what they were before. A note one may not see answers 404.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
security: [{ accessToken: [] }]
paths:
  /api/v1/notes:
    get:
      operationId: listNotes
      summary: List or search notes
      parameters:
        - name: q
          in: query
          description: >-
            Words anywhere in a note, or a part of its title. Results come best first, otherwise newest change first. For those who see more than
            1,000 notes, there are at most 1,000 hits, or 500 with `match=best`; `truncated` then says so.
          schema: { type: string, maxLength: 200 }
        - name: match
          in: query
          description: >-
            all: a note has every word of `q`. best: notes with all words come first, then those with the rarest. It also finds other forms of a
            word and archived notes, corrects typing mistakes, and understands `"a phrase"` and `-word`.
          schema: { type: string, enum: [all, best], x-enum-varnames: [MatchAll, MatchBest], default: all }
        - name: author
          in: query
          description: Only notes that this person (id) has created.
          schema: { type: string }
        - name: changedSince
          in: query
          description: Only notes whose last change was at this time or later.
          schema: { type: string, format: date-time }
        - name: changedBefore
          in: query
          description: Only notes whose last change was before this time.
          schema: { type: string, format: date-time }
        - name: tag
          in: query
          schema: { type: string, maxLength: 64 }
        - name: includeSubtags
          in: query
          description: With `tag=work`, also notes with a tag below it, such as `work/plans`.
          schema: { type: boolean, default: false }
        - name: includeArchived
          in: query
          description: Also the notes that one has archived, in the views all, mine and shared.
          schema: { type: boolean, default: false }
        - name: hasChildren
          in: query
          description: Only notes with children that one sees; with false, only the others.
          schema: { type: boolean }
        - name: view
          in: query
          description: "all: everything one may see but what one archived; trash: what was moved there itself, by oneself or in one's own trees; with `q`, `parent` or `below` also the notes that went with them."
          schema: { type: string, enum: [all, mine, shared, pinned, archived, trash], default: all }
        - name: parent
          in: query
          description: "A note's id for its children, or `none` for the notes without a parent that one sees. Without `q`, they come in their order."
          schema: { type: string }
        - name: below
          in: query
          description: Only this note and those below it.
          schema: { type: string }
        - name: linksTo
          in: query
          description: In place of `q`, only notes whose text links to this note (id). A page may be shorter than `limit` and still have a next one.
          schema: { type: string }
        - name: verification
          in: query
          description: >-
            Only notes whose verification is in this state. One that is overdue is not `changed`, and one that has
            changed is not `verified`.
          schema:
            type: string
            enum: [verified, overdue, changed]
            x-enum-varnames: [IsVerified, IsOverdue, IsChanged]
        - name: ids
          in: query
          description: Only these notes. Up to 100 ids, separated by commas.
          schema: { type: string }
        - { name: withPath, in: query, description: Each item gets its `path`., schema: { type: boolean } }
        - name: forGroup
          in: query
          description: Only notes in which a group or everybody has a role; with false, only the others.
          schema: { type: boolean }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/NoteList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createNote
      summary: Write a note, at the top or below another (editor of that one)
      parameters: [{ $ref: "#/components/parameters/IdempotencyKey" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewNote" } } }
      responses:
        "201":
          description: Written.
          headers:
            Location: { schema: { type: string } }
            ETag: { schema: { type: string } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: getNote
      summary: Read a note
      description: >-
        The version in `ETag` counts changes of the title, text and tags, and moves to and from the trash. To also
        notice sharing, moving, pinning and archiving, send `If-Modified-Since` with `If-None-Match`.
      parameters:
        - name: trashed
          in: query
          description: Read it though it is in the trash (owner, who trashed it).
          schema: { type: boolean, default: false }
        - name: If-None-Match
          in: header
          schema: { type: string }
        - name: If-Modified-Since
          in: header
          schema: { type: string }
      responses:
        "200":
          description: The note.
          headers:
            ETag: { schema: { type: string } }
            Last-Modified: { schema: { type: string } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        "304": { description: Not changed since. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: updateNote
      summary: Change title, body or tags (editor); at least one
      description: >-
        Needs `If-Match`, unless the request has `previous` and no `body`. If the request has both, both must hold. Each
        version that this makes is a revision for at least 24 hours.
      parameters: [{ $ref: "#/components/parameters/IfMatch" }, { $ref: "#/components/parameters/ShowWithheld" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NoteChange" } } }
      responses:
        "200":
          description: The note as changed.
          headers: { ETag: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        "412":
          description: The note has changed since; `current` is the note as it is.
          content: { application/problem+json: { schema: { $ref: "#/components/schemas/StaleProblem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deleteNote
      summary: Put a note and all below it into the trash (editor; at the top, owner), or delete a trashed one for good (owner)
      description: >-
        If the caller cannot see one of the notes below, the response is 403 `hidden-notes-below`. `If-Match` is
        optional, because the trash keeps the note.
      parameters:
        - name: permanently
          in: query
          description: Delete a note in the trash for good.
          schema: { type: boolean, default: false }
        - { $ref: "#/components/parameters/IfMatch" }
      responses:
        "204": { description: In the trash, or gone. }
        "412":
          description: The note has changed since.
          content: { application/problem+json: { schema: { $ref: "#/components/schemas/StaleProblem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/restore:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    post:
      operationId: restoreNote
      summary: Take a note out of the trash, with all that went there with it (owner, who trashed it)
      description: 409 `parent-trashed` while its parent is in the trash.
      parameters: [{ $ref: "#/components/parameters/IfMatch" }]
      responses:
        "200":
          description: The note.
          headers: { ETag: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        "412":
          description: The note has changed since.
          content: { application/problem+json: { schema: { $ref: "#/components/schemas/StaleProblem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/move:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    post:
      operationId: moveNote
      summary: Move a note with all below it (editor of it and of the new parent; to the top or into another tree, owner)
      description: >-
        409 `cycle`, `too-deep` or `not-a-sibling`. A caller who would lose the permission to edit it gets an editor's
        share. In another tree, that tree's owner owns the note, and their own shares in it are removed. Events name
        only the moved, shared or trashed note; clients whose visible notes change get the frame `resync`. Edits in the
        branch wait meanwhile. In a branch of thousands of notes some get 503, and can be sent again.
      parameters:
        - name: preview
          in: query
          description: Change nothing, and answer with what would change.
          schema: { type: boolean, default: false }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Move" } } }
      responses:
        "200":
          description: The note at its new place, or the preview.
          content: { application/json: { schema: { oneOf: [{ $ref: "#/components/schemas/Note" }, { $ref: "#/components/schemas/MovePreview" }] } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/restricted:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: restrictNote
      summary: Let a note take no role from above, except the owner's (editor)
      description: 409 `not-nested` at the top. A caller who would lose the permission to edit it gets an editor's share.
      responses:
        "204": { description: Restricted. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unrestrictNote
      summary: Let a note take the roles from above again (editor)
      description: 409 `not-nested` at the top.
      responses:
        "204": { description: Not restricted. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/draft:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    delete:
      operationId: clearDraft
      summary: Let public links show a note that was imported as a draft (editor)
      responses:
        "204": { description: No draft. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/verification:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: verifyNote
      summary: State that a note is correct, or renew that (editor)
      description: >-
        A token gets 403 `session-required`, and a retired note 409 `note-retired`. No version is made.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewVerification" } } }
      responses:
        "204": { description: Verified. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unverifyNote
      summary: Remove a note's verification (editor, and no token)
      responses:
        "204": { description: Not verified. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/retirement:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: retireNote
      summary: Retire a note for everybody, or change its replacement (editor)
      description: >-
        It holds for the notes below, down to a restricted one. They rank last in a search, and their tasks and
        reviews are in no list. Access and links stay, and edits are not refused.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewRetirement" } } }
      responses:
        "204": { description: Retired. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: reinstateNote
      summary: Undo the retirement of a note (editor)
      description: >-
        409 `retired-above` if only a note above it is retired.
      responses:
        "204": { description: Its own retirement has ended. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/lock:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: lockNote
      summary: Lock a note against slips (editor)
      description: >-
        The app then does not offer to edit it. This is no access control, so no edit is refused.
      responses:
        "204": { description: Locked. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unlockNote
      summary: Unlock a note (editor)
      responses:
        "204": { description: Not locked. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/reviews:
    get:
      operationId: listReviews
      summary: The notes whose review is due and is the caller's
      responses:
        "200":
          description: Up to 100, the longest overdue first. Templates and retired notes are left out.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/NoteItem" } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/pinned:
    get:
      operationId: listPinned
      summary: The caller's pinned notes with all notes below them, for a copy on a device
      responses:
        "200":
          description: Up to 500 notes. The pinned ones come first, and then their trees take turns, level by level.
          content: { application/json: { schema: { $ref: "#/components/schemas/PinnedList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/path:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: getPath
      summary: The notes above a note, as far as one sees them
      responses:
        "200":
          description: The highest first.
          content: { application/json: { schema: { $ref: "#/components/schemas/Path" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/public:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: getPublic
      summary: Whether the public link of a note above shows this one
      parameters:
        - { name: withheld, in: query, description: Also say what a link leaves out of the text., schema: { type: boolean } }
        - { name: below, in: query, description: Also say whether a link would show a new note below this one., schema: { type: boolean } }
        - { name: comments, in: query, description: Also say whether visitors read comments., schema: { type: boolean } }
      responses:
        "200":
          description: The answer. The note's own links are at `links`.
          content:
            application/json:
              schema:
                type: object
                required: [above]
                properties:
                  above: { type: boolean }
                  below: { type: boolean }
                  comments: { type: boolean, description: "Any link counts, also the note's own." }
                  withheld: { $ref: "#/components/schemas/Withheld" }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/duplicate:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    post:
      operationId: duplicateNote
      summary: Copy a note with its files, without shares, comments and history
      description: >-
        The copy follows the note if one is an editor of its parent, and otherwise is one's own at the top. Copies of restricted notes are
        restricted. 409 `too-much-to-copy` above 1,000 notes or 32 MiB of text.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Duplicate" } } }
      responses:
        "201":
          description: The copy.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/pin:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: pinNote
      summary: Pin a note for oneself
      responses:
        "204": { description: Pinned. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unpinNote
      summary: Unpin a note
      responses:
        "204": { description: Not pinned. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/archive:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: archiveNote
      summary: Archive a note for oneself
      responses:
        "204": { description: Archived. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unarchiveNote
      summary: Take a note out of one's archive
      responses:
        "204": { description: Not archived. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/shares:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listShares
      summary: List the people with access besides the owner, including inherited access
      parameters:
        - name: own
          in: query
          description: Only people with a share of their own, here or above, and not those who see the note only through groups.
          schema: { type: boolean }
        - name: q
          in: query
          description: Only people with this in their name.
          schema: { type: string, maxLength: 200 }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page, by when they were added.
          content: { application/json: { schema: { $ref: "#/components/schemas/ShareList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/owner:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    put:
      operationId: setOwner
      summary: Give a note at the top with all below it to another person, and stay an editor of all of it (owner)
      description: >-
        409 `not-at-top` for a note with a parent.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "common.yaml#/components/schemas/NewOwner" } } }
      responses:
        "200":
          description: The note.
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/shares/{userId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - name: userId
        in: path
        required: true
        schema: { type: string }
    put:
      operationId: shareNote
      summary: Let a person see the note, or change their role (owner, editor)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ShareChange" } } }
      responses:
        "200":
          description: The share.
          content: { application/json: { schema: { $ref: "#/components/schemas/Share" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unshareNote
      summary: Take a share away (owner, editor), or leave a note that was shared with oneself
      responses:
        "204": { description: The person can not see the note any more. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/groups:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listGroupShares
      summary: The groups that can see the note
      responses:
        "200":
          description: All of them, by when they were added.
          content: { application/json: { schema: { $ref: "#/components/schemas/GroupShareList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/groups/{groupId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - name: groupId
        in: path
        required: true
        description: A group's id, or `everybody` for all people of the workspace.
        schema: { type: string }
    put:
      operationId: shareWithGroup
      summary: Let the members of a group see the note, or change their role (owner, editor)
      description: >-
        People who join the group later see the note, too. The members who gain access are notified, except for
        `everybody`.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ShareChange" } } }
      responses:
        "200":
          description: The share.
          content: { application/json: { schema: { $ref: "#/components/schemas/GroupShare" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unshareWithGroup
      summary: Take a group's share away (owner, editor)
      responses:
        "204": { description: Its members see the note only if it is shared with them in another way. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/access-requests:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listAccessRequests
      summary: People who ask to see the note (owner, editor)
      responses:
        "200":
          description: The oldest hundred that nobody has answered.
          content: { application/json: { schema: { $ref: "#/components/schemas/AccessRequestList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: requestAccess
      summary: Ask to see a note
      description: >-
        The response is 204 whether the note exists or not, and 409 if the caller sees it already. Its owner and editors
        get the event `note.v1.AccessRequested`.
      responses:
        "204": { description: "If there is such a note, the people who can share it are told. They answer by sharing it, or not." }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/access-requests/{userId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - name: userId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: declineAccess
      summary: Decline a request (owner, editor)
      responses:
        "204": { description: The request is gone. The person is not told and may ask again. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/revisions:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listRevisions
      summary: What the note was before, newest first
      parameters:
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/RevisionList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/revisions/{version}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/Version" }
    get:
      operationId: getRevision
      summary: The note as it was at a version
      responses:
        "200":
          description: The revision.
          content: { application/json: { schema: { $ref: "#/components/schemas/Revision" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/revisions/{version}/restore:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/Version" }
    post:
      operationId: restoreRevision
      summary: Make the note what it was at a version, as a new version (editor)
      parameters: [{ $ref: "#/components/parameters/IfMatch" }, { $ref: "#/components/parameters/ShowWithheld" }]
      responses:
        "200":
          description: The note.
          headers: { ETag: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Note" } } }
        "412":
          description: The note has changed since.
          content: { application/problem+json: { schema: { $ref: "#/components/schemas/StaleProblem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/changes:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listChanges
      summary: The versions of the text after one, with their edits
      description: >-
        410 `changes-gone` if the versions are no longer kept, or have more than 4 MiB of edits.
      parameters:
        - name: since
          in: query
          schema: { type: integer, format: int32, minimum: 1, default: 1 }
        - $ref: "#/components/parameters/TextChecksum"
        - name: Prefer
          in: header
          description: "`return=minimal` leaves the versions out, for clients that only verify their text."
          schema: { type: string }
      responses:
        "200":
          description: All versions after it. They are kept for a day, the latest 1,000 for 30 days; then the answer is 410.
          content: { application/json: { schema: { $ref: "#/components/schemas/Changes" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: changeText
      summary: Edit the text together with others (editor)
      description: >-
        Merges an edit of an older version with everybody's later ones. Several edits can make one version, and then
        stand in its list in their order. The same key again is answered and changes nothing. The key is looked for in
        the versions after `version`, so repeating a saved edit succeeds at any age. Without `Seen-Version`, a late edit
        overlaps a missed one if both delete the same character, one inserts inside what the other deletes, or their
        digits touch; an append never overlaps. Such a request also gets 409 `shows-withheld` if the merge may move its
        text out of a part that is hidden from visitors, or if it inserts a view, or a line of dashes with a colon; send
        it again for the current version. For a note that a client does not have open, the event `note.v1.NoteChanged`
        comes at most every two seconds.
      parameters:
        - $ref: "#/components/parameters/ShowWithheld"
        - name: Prefer
          in: header
          description: "`return=minimal` leaves the versions out of the answer, for clients that receive them by the live socket."
          schema: { type: string }
        - $ref: "#/components/parameters/TextChecksum"
        - name: Seen-Version
          in: header
          description: >-
            The version that was on the screen when the edit was typed; at most the edit's `version`. With it, a late
            edit gets 409 `edit-late` and is not saved. An edit is late if the text has changed since this version,
            and that change or the edit is more than 3 seconds old; an insertion may be 30 seconds old. Without the
            header, a late edit is refused only if it overlaps one that it missed.
          schema: { type: integer, format: int32, minimum: 1 }
        - $ref: "#/components/parameters/TypedAt"
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewEdit" } } }
      responses:
        "200":
          description: All versions after the edit's, up to the one with the edit.
          content: { application/json: { schema: { $ref: "#/components/schemas/Changes" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/changes/merge:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    post:
      operationId: mergeText
      summary: Save edits that were made without seeing those of others (editor)
      description: >-
        Merges by sentences. Where others have changed the same one differently, theirs stays, and the late one becomes
        a suggestion. If that cannot be made, nothing is saved. Edits whose keys are in a version after `version`, or
        among the caller's last keys in older versions, are not made again. The server keeps each person's last 1,000
        keys in a note. `base` is not verified. A request that repeats the keys of an earlier merge and adds edits
        extends its open conflicts, which keep their ids and replies. The people who have edited the note since
        `version`, or else its last editor, get a notification of the kind `comment`.
      parameters: [{ $ref: "#/components/parameters/TypedAt" }, { $ref: "#/components/parameters/ShowWithheld" }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/LateChange" } } }
      responses:
        "200":
          description: The note as it is now, and the conflicts.
          content: { application/json: { schema: { $ref: "#/components/schemas/MergedNote" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listThreads
      summary: The comments on a note
      description: >-
        An anchor follows its words through every edit, also when they are moved or replaced. The events
        `note.v1.ThreadChanged` and `note.v1.ThreadDeleted` report changes; the higher `revision` is newer. The event
        omits a thread of more than 64 kB, so fetch it.
      responses:
        "200":
          description: All threads, the oldest first.
          content: { application/json: { schema: { $ref: "#/components/schemas/ThreadList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createThread
      summary: Comment on words of a note or on the whole note, or suggest other words (commenter)
      description: >-
        With `replacement`, an empty anchor suggests an insertion, and an empty text a deletion. The replaced words have
        up to 10,000 characters. The suggestion becomes `outdated` if they change or grow, or if the words around an
        insertion are replaced.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewThread" } } }
      responses:
        "201":
          description: The thread. Its first comment has the same id.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
    get:
      operationId: getThread
      summary: A thread of comments
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: updateThread
      summary: Resolve or reopen a thread (editor; commenter for one's own)
      description: >-
        Resolving a suggestion rejects it.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ThreadChange" } } }
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deleteThread
      summary: Delete a thread (editor; commenter if all comments are one's own)
      responses:
        "204": { description: The thread and its comments are gone. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}/accept:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
    post:
      operationId: acceptSuggestion
      summary: Make the edit that a thread suggests, and resolve the thread (editor)
      description: >-
        Its `companions` are accepted with it. A second request changes nothing. If the words have changed meanwhile,
        the answer is 409 `words-changed`. The revision names both people. In a public note, `Skip-Missing` also needs
        `Show-Withheld`, because the missing part may be what hides the others from visitors.
      parameters:
        - $ref: "#/components/parameters/ShowWithheld"
        - name: Remove-Moved
          in: header
          description: Has no effect.
          schema: { type: boolean }
        - name: Skip-Missing
          in: header
          description: Accepts a suggestion without its resolved, deleted and outdated parts. Otherwise 409 `part-missing`.
          schema: { type: boolean }
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}/keep-both:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
    post:
      operationId: keepBothSentences
      summary: Add the late sentences of a conflict behind the saved ones, and resolve the thread (editor)
      description: >-
        The thread becomes an accepted insertion. A second request changes nothing. Without `canKeepBoth`, the answer is
        409 `cannot-keep-both`. It also works if the thread is `outdated`.
      parameters:
        - $ref: "#/components/parameters/ShowWithheld"
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}/comments:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
    post:
      operationId: createComment
      summary: Reply in a thread (commenter)
      description: >-
        A reply reopens a resolved thread, unless that is a suggestion. A comment notifies each person once.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewComment" } } }
      responses:
        "201":
          description: The thread with the comment.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}/comments/{commentId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
      - { $ref: "#/components/parameters/CommentId" }
    patch:
      operationId: updateComment
      summary: Change one's own comment (commenter)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/CommentChange" } } }
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deleteComment
      summary: Delete a comment (editor; commenter for one's own). A thread ends with its last comment.
      responses:
        "204": { description: The comment is gone. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/threads/{threadId}/comments/{commentId}/reactions:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { $ref: "#/components/parameters/ThreadId" }
      - { $ref: "#/components/parameters/CommentId" }
    put:
      operationId: react
      summary: Set one's own reactions to a comment (commenter)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/OwnReactions" } } }
      responses:
        "200":
          description: The thread.
          content: { application/json: { schema: { $ref: "#/components/schemas/Thread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/files:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listFiles
      summary: The files in a note
      responses:
        "200":
          description: All files, the oldest first.
          content: { application/json: { schema: { $ref: "#/components/schemas/FileList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createFile
      summary: Put a file into a note (editor)
      description: >-
        The body is the file, or its beginning. The note shows it where its text has a link to `/files/{fileId}`. The
        app adds a picture's size, as in `/files/{fileId}#800x600`, so that the text does not move when it loads.
        Removing the metadata keeps a photo's motion and HDR, and a video's time of recording.
      parameters:
        - { name: name, in: query, required: true, description: "With its ending, as in photo.jpg.", schema: { type: string, minLength: 1, maxLength: 255 } }
        - name: size
          in: query
          description: In bytes, if more than this body follows. Without it, the body is the whole file.
          schema: { type: integer, format: int64, minimum: 0 }
        - name: id
          in: query
          description: A UUID for the file. A second request with it continues the same file.
          schema: { type: string }
        - name: keepMetadata
          in: query
          description: Stores a file as it is, with its place, time and camera. The first request decides for all parts.
          schema: { type: boolean, default: false }
      requestBody: { $ref: "#/components/requestBodies/Content" }
      responses:
        "201":
          description: The file. If received is less than size, send the rest by PATCH.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/File" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/files/{fileId}:
    parameters: [{ name: fileId, in: path, required: true, schema: { type: string } }]
    get:
      operationId: getFile
      summary: The content of a file, for everybody who sees its note
      description: >-
        Also in ranges, and only if it has changed. A browser's player, which cannot send a header, may have the access
        token in the cookie `nw_file`. It is sent as a download with `Content-Security-Policy: sandbox`, so HTML and SVG
        never run. The address alone gives no access. A duplicate, an earlier version and a template bring only the
        files of their source, and a suggestion those that its author's token could read.
      responses:
        "200":
          description: The content, with the type that it was found to have.
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: continueFile
      summary: Send the next part of a file (editor)
      parameters:
        - name: offset
          in: query
          required: true
          description: What was received. If it is something else, the answer 409 offset-differs says what.
          schema: { type: integer, format: int64, minimum: 0 }
      requestBody: { $ref: "#/components/requestBodies/Content" }
      responses:
        "200":
          description: The file. It is complete when received is size.
          content: { application/json: { schema: { $ref: "#/components/schemas/File" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/export:
    get:
      operationId: exportNotes
      summary: All notes that one sees, with their files, as a zip file of Markdown
      description: >-
        Each note's front matter has the keys `id`, `title`, `tags`, `position`, `owner`, `pinned`, `archived`,
        `unpublished` (for a draft), `created`, `updated` and `comments`, and then its properties. A property with one
        of these names gets the prefix `property_`, which the import removes. The children of `Title.md` are in the
        folder `Title`. In the text, only the addresses of links and pictures change, and views are adapted to the
        exported folders and names. File names are unique and valid on every system.
      parameters:
        - { name: note, in: query, description: "Only this note, and those below it.", schema: { type: string } }
        - { name: alone, in: query, description: "With `note`: leave out the notes below.", schema: { type: boolean } }
      responses:
        "200":
          description: "The zip file. If it cannot be completed, the connection breaks."
          content: { application/zip: { schema: { type: string, format: binary } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/import:
    post:
      operationId: importNotes
      summary: Write many notes with one request
      description: >-
        Give each an id, so that a repeated request writes none twice. If all notes are refused, the response is an
        error.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewNotes" } } }
      responses:
        "200":
          description: What is there now. A note that is missing was refused; `POST /api/v1/notes` tells why.
          content: { application/json: { schema: { $ref: "#/components/schemas/ImportedNotes" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/import/deleted:
    get:
      operationId: listDeletedImports
      summary: The ids that an import cannot use again
      description: No note gets the id of a deleted one. An importer that derives UUIDs of version 8 from names derives others for these.
      responses:
        "200":
          description: The UUIDs of version 8 of the notes that one has created, and that are deleted for good.
          content: { application/json: { schema: { $ref: "#/components/schemas/DeletedImports" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/import/missing-files:
    get:
      operationId: listMissingFiles
      summary: The files that notes link to, and that have not arrived
      description: An importer completes an interrupted import with it.
      parameters:
        - { name: ids, in: query, required: true, description: "Up to 100 ids of notes, separated by commas.", schema: { type: string } }
      responses:
        "200":
          description: Only of notes that one has created and can still edit, and that are not in the trash.
          content: { application/json: { schema: { $ref: "#/components/schemas/MissingFiles" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/notifications:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: getNotificationLevel
      summary: Of which comments and changes of the note one is notified
      responses:
        "200":
          description: The level.
          content: { application/json: { schema: { $ref: "#/components/schemas/NotificationLevel" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    put:
      operationId: setNotificationLevel
      summary: Choose of which comments and changes of the note one is notified
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NotificationLevel" } } }
      responses:
        "204": { description: It is saved. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notifications:
    get:
      operationId: listNotifications
      summary: What happened that concerns the person, newest first
      description: >-
        Only about notes that they still see, from the last 90 days. The event `note.v1.NotificationsChanged` tells a
        person's devices to load the list again.
      parameters:
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/NotificationList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notifications/read:
    post:
      operationId: readNotifications
      summary: Mark notifications as read, on all devices
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ReadNotifications" } } }
      responses:
        "204": { description: They are read. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notifications/time-zone:
    put:
      operationId: setTimeZone
      summary: Set the time zone of one's reminders
      description: It is UTC at first. The web app reports that of its browser.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/TimeZone" } } }
      responses:
        "204": { description: It is saved. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/tasks:
    get:
      operationId: listTasks
      summary: Tasks in the notes that one sees, earliest date first
      description: >-
        Tasks without a date come last. Templates and the trash have none. The list follows a change of a text after
        a few seconds; the event `note.v1.TasksChanged` says when.
      parameters:
        - name: person
          in: query
          description: >-
            The assignee: `me`, a person's id, or `anybody` for all tasks. One's own include the unassigned tasks
            in one's private notes, and no task of a note that one has archived.
          schema: { type: string, default: me }
        - name: below
          in: query
          description: Only this note and those below it.
          schema: { type: string }
        - name: done
          in: query
          description: The done tasks in place of the open ones.
          schema: { type: boolean, default: false }
        - name: dueFrom
          in: query
          description: Only tasks that are due on this day (YYYY-MM-DD) or later.
          schema: { type: string, maxLength: 10 }
        - name: dueTo
          in: query
          description: Only tasks that are due on this day or earlier.
          schema: { type: string, maxLength: 10 }
        - name: undated
          in: query
          description: Only tasks without a date.
          schema: { type: boolean, default: false }
        - name: count
          in: query
          description: Adds `count` to the page.
          schema: { type: boolean, default: false }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/TaskList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/tasks:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    patch:
      operationId: updateTask
      summary: Tick a task or change its date (editor)
      description: >-
        An edit of the note, which follows the line through all edits since it was listed. If the task has changed or is
        gone, the response is 409 `task-changed`. The same request again changes nothing. The response has the next
        `ref`. To undo a change of `done`, send the listed `ref` again: the task gets its earlier box back, such as
        `[/]`.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/TaskChange" } } }
      responses:
        "200":
          description: The task as it is now.
          content: { application/json: { schema: { $ref: "#/components/schemas/Task" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/properties:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: getProperties
      summary: The properties of a note, which are its front matter
      responses:
        "200":
          description: Those with a text or a list of texts.
          content: { application/json: { schema: { $ref: "#/components/schemas/NoteProperties" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: setProperty
      summary: Set, remove or rename one property (editor)
      description: >-
        An edit of the note that keeps the rest of its front matter. If the property no longer has the previous value,
        the response is 409 `property-changed`. The same request again changes nothing. Renaming ignores `previous`, and
        changes nothing if the property is missing.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/PropertyChange" } } }
      responses:
        "200":
          description: The properties as they are now.
          content: { application/json: { schema: { $ref: "#/components/schemas/NoteProperties" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/rows:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listRows
      summary: The children that one sees, with their properties, for a table or board
      description: >-
        `file.name`, `file.ctime` and `file.mtime` stand for the title and the times of creation and last change.
        `file.verification` is `verified`, `overdue`, `changed` or empty.
        The rows follow a change of a text after a few seconds; the event `note.v1.PropertiesChanged` says when.
      parameters:
        - name: filter
          in: query
          description: >-
            A JSON list of up to 10 conditions that must all hold, such as
            `[{"property":"status","operator":"equals","value":"Done","not":true}]`. The other operators are
            `contains`, `empty`, and `before` and `after` with a day as their value.
          schema: { type: string }
        - name: timeZone
          in: query
          description: An IANA name. Times with an offset are sorted and filtered in this zone, or else in UTC.
          schema: { type: string }
        - name: sort
          in: query
          description: >-
            A JSON list of up to 3 orders, such as `[{"property":"due","descending":true}]`. The order of the tree
            decides last.
          schema: { type: string }
        - name: groupBy
          in: query
          description: A property. The response has its `groups`, and `limit` counts for each. There is no next page.
          schema: { type: string }
        - { $ref: "#/components/parameters/Deep" }
        - { $ref: "#/components/parameters/NoTemplates" }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/RowList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/properties:
    get:
      operationId: listPropertyOffers
      summary: The names and values of the properties of siblings that one sees, the most frequent first
      parameters:
        - name: parent
          in: query
          description: The note above them. Without it, they are the notes at the top.
          schema: { type: string }
        - name: unrestricted
          in: query
          description: Leave out restricted notes, which other readers of the parent may not see. It overrides `deep`.
          schema: { type: boolean, default: false }
        - { $ref: "#/components/parameters/Deep" }
        - { $ref: "#/components/parameters/NoTemplates" }
      responses:
        "200":
          description: Up to 100 names with up to 50 values each, from the last 1,000 siblings with properties.
          content: { application/json: { schema: { $ref: "#/components/schemas/PropertyOfferList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/webhooks:
    get:
      operationId: listWebhooks
      summary: One's webhooks, oldest first
      responses:
        "200":
          description: At most 10.
          content: { application/json: { schema: { $ref: "#/components/schemas/WebhookList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createWebhook
      summary: Tell an address what happens in the notes that one sees
      description: >-
        API tokens and guests cannot manage webhooks. After 429 or 503 without `Retry-After`, the webhook pauses for 5
        seconds up to an hour. Its deliveries keep their order and their attempts, and are dropped after a day. A
        webhook with `noteId` gets the moves into that tree and within it.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/WebhookDraft" } } }
      responses:
        "201":
          description: The webhook, and once only its secret.
          content: { application/json: { schema: { $ref: "#/components/schemas/Webhook" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/webhooks/{webhookId}:
    parameters:
      - { name: webhookId, in: path, required: true, schema: { type: string } }
    delete:
      operationId: deleteWebhook
      summary: Delete a webhook with its log
      responses:
        "204": { description: Nothing more is sent. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/webhooks/{webhookId}/deliveries:
    parameters:
      - { name: webhookId, in: path, required: true, schema: { type: string } }
    get:
      operationId: listDeliveries
      summary: The log of a webhook, newest first
      responses:
        "200":
          description: At most 100, of the last week.
          content: { application/json: { schema: { $ref: "#/components/schemas/DeliveryList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/send:
    parameters:
      - { name: webhookId, in: path, required: true, schema: { type: string } }
      - { name: deliveryId, in: path, required: true, schema: { type: string } }
    post:
      operationId: sendAgain
      summary: Send a delivery again, with the same id
      responses:
        "202": { description: It is due now. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/titles:
    get:
      operationId: listTitles
      summary: The present and earlier titles of notes, for links to them
      description: >-
        The app shows the current title for a link to `/n/{id}` whose text is one of these.
      parameters:
        - { name: ids, in: query, required: true, description: "Up to 100 ids of notes, separated by commas.", schema: { type: string } }
      responses:
        "200":
          description: Notes that one cannot see, or that are in the trash, are missing.
          content: { application/json: { schema: { $ref: "#/components/schemas/TitleList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/tags:
    get:
      operationId: listTags
      summary: The tags of the notes one may see
      parameters:
        - name: quick
          in: query
          description: "For a person who sees more than 6,000 notes, do not count them: `notes` is 0. Counting takes a second for 100,000 notes."
          schema: { type: boolean, default: false }
      responses:
        "200":
          description: All of them (at most 1,000), by name.
          content: { application/json: { schema: { $ref: "#/components/schemas/TagList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
components:
  securitySchemes:
    accessToken: { type: http, scheme: bearer, bearerFormat: JWT }
  parameters:
    Deep:
      name: deep
      in: query
      description: Also the notes below the children, as far as one sees their parents. Each follows its parent.
      schema: { type: boolean, default: false }
    NoTemplates:
      name: noTemplates
      in: query
      description: Leave out notes with the tag `template`, and those below them.
      schema: { type: boolean, default: false }
    TextChecksum:
      name: Text-Checksum
      in: header
      description: >-
        The CRC-32 of the client's text at the request's version, in UTF-8 with LF as line breaks. If the note had
        another text or no such version, as after a recovery of the database, the response is 409 `text-differs`.
      schema: { type: string, pattern: "^[0-9a-f]{8}$" }
    TypedAt:
      name: Typed-At
      in: header
      description: >-
        When the first keystroke of the request was typed, in milliseconds since 1970 by the server's clock. Responses
        have that clock in the header `Server-Time`. The default is the request's arrival. The clocks of the note
        service's replicas must agree.
      schema: { type: integer, format: int64, minimum: 0 }
    NoteId:
      name: id
      in: path
      required: true
      schema: { type: string }
    ThreadId:
      name: threadId
      in: path
      required: true
      schema: { type: string }
    CommentId:
      name: commentId
      in: path
      required: true
      schema: { type: string }
    Version:
      name: version
      in: path
      required: true
      schema: { type: integer, format: int32, minimum: 1 }
    IfMatch:
      name: If-Match
      in: header
      description: The ETag of the version the change was made to. A change of text needs one; `*` does not do.
      schema: { type: string }
    ShowWithheld:
      name: Show-Withheld
      in: header
      description: Allows that visitors of a public note then see text that was left out. Otherwise 409 `shows-withheld`.
      schema: { type: boolean }
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: The same key again, by the same person with the same body within a day, answers with the note of the first time.
      schema: { type: string, minLength: 1, maxLength: 255 }
  requestBodies:
    Content:
      description: At most 2 MiB. A part that is not the last has at least 256 KiB.
      required: true
      content: { application/octet-stream: { schema: { type: string, format: binary } } }
  schemas:
    File:
      type: object
      required: [id, name, type, size, received, createdAt]
      properties:
        id: { type: string }
        name: { type: string }
        type: { type: string, description: "Its media type, judged by the content." }
        size: { type: integer, format: int64 }
        received: { type: integer, format: int64, description: "How many bytes are here." }
        createdAt: { type: string, format: date-time }
        search:
          type: string
          description: >-
            Only in the list of a note's files: whether the search finds its words. It is `searchable`, `waiting`,
            `partial`, `no-text`, `too-large`, `unreadable` or `unsupported`.
    FileList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/File" } }
    Note:
      type: object
      required: [id, title, body, tags, version, owner, role, pinned, archived, createdAt, updatedAt, updatedBy, trashedAt, restricted, hasChildren, createdBy]
      properties:
        id: { type: string }
        title: { type: string }
        body: { type: string, description: Markdown. }
        tags: { type: array, items: { type: string } }
        version: { type: integer, format: int32 }
        owner: { $ref: "common.yaml#/components/schemas/Who" }
        role: { $ref: "#/components/schemas/Role" }
        pinned: { type: boolean }
        archived: { type: boolean }
        createdAt: { type: string, format: date-time }
        updatedAt: { type: string, format: date-time }
        updatedBy: { $ref: "common.yaml#/components/schemas/Who" }
        trashedAt: { type: [string, "null"], format: date-time }
        parentId: { type: string, description: "Missing at the top, and if one does not see the parent." }
        restricted: { type: boolean, description: "It takes no role from above, except the owner's." }
        draft: { type: boolean, description: "Present and true if visitors get neither it nor the notes below." }
        hasChildren: { type: boolean, description: One sees a note below it. }
        createdBy: { $ref: "common.yaml#/components/schemas/Who" }
        locked: { type: boolean, description: Present and true if it is locked. }
        verification: { $ref: "#/components/schemas/Verification" }
        retirement: { $ref: "#/components/schemas/Retirement" }
    Verification:
      description: An editor's statement that a version is correct. It is missing while the note is retired.
      type: object
      required: [version, at, by, reviewer, changed]
      properties:
        version: { type: integer, format: int32 }
        at: { type: string, format: date-time }
        by: { $ref: "common.yaml#/components/schemas/Who" }
        reviewer: { $ref: "common.yaml#/components/schemas/Who" }
        months: { type: integer, format: int32, description: The time between two reviews. }
        dueAt: { type: string, format: date-time, description: From then on it is overdue. Missing without an end. }
        changed: { type: boolean, description: The note has a later version. }
    NewVerification:
      type: object
      additionalProperties: false
      properties:
        version: { type: integer, format: int32, description: "The version that was read. Default: the present one." }
        months: { type: integer, format: int32, minimum: 1, maximum: 60, description: Without it there is no end. }
        dueAt: { type: string, format: date-time, description: "The next review, in place of `months` from now." }
        reviewerId:
          description: >-
            An editor of the note. Default: the caller. While they are deactivated or no editor, the owner reviews it.
          type: string
    Retirement:
      description: It names only notes that the caller can open.
      type: object
      required: [at, by, inherited]
      properties:
        at: { type: string, format: date-time }
        by: { $ref: "common.yaml#/components/schemas/Who" }
        inherited: { type: boolean, description: "It is retired with a note above it, which is `above`." }
        above: { $ref: "common.yaml#/components/schemas/NoteRef" }
        replacement: { $ref: "common.yaml#/components/schemas/NoteRef" }
    NewRetirement:
      type: object
      additionalProperties: false
      properties:
        replacementId: { type: string, description: The note that readers should use instead. Empty for none. }
    PinnedList:
      type: object
      required: [items, incomplete]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/NoteItem" } }
        incomplete:
          description: The pinned notes of which some part is left out.
          type: array
          items: { $ref: "common.yaml#/components/schemas/NoteRef" }
    NoteItem:
      description: A note in a list; its body is fetched by id.
      type: object
      required: [id, title, excerpt, tags, version, owner, role, pinned, archived, shared, createdAt, updatedAt, updatedBy, trashedAt, restricted, hasChildren, createdBy]
      properties:
        id: { type: string }
        title: { type: string }
        excerpt: { type: string, description: "The first 200 characters after the front matter, or none if that exceeds 16 kB; in a search, of the best passage." }
        tags: { type: array, items: { type: string } }
        version: { type: integer, format: int32 }
        owner: { $ref: "common.yaml#/components/schemas/Who" }
        role: { $ref: "#/components/schemas/Role" }
        pinned: { type: boolean }
        archived: { type: boolean }
        shared: { type: boolean, description: Others than the owner can see it. }
        createdAt: { type: string, format: date-time }
        updatedAt: { type: string, format: date-time }
        updatedBy: { $ref: "common.yaml#/components/schemas/Who" }
        trashedAt: { type: [string, "null"], format: date-time }
        parentId: { type: string, description: "Missing at the top, and if one does not see the parent." }
        restricted: { type: boolean, description: "It takes no role from above, except the owner's." }
        hasChildren: { type: boolean, description: One sees a note below it. }
        createdBy: { $ref: "common.yaml#/components/schemas/Who" }
        path: { type: array, items: { $ref: "common.yaml#/components/schemas/NoteRef" }, description: "In a search and in the trash: the notes above it, the highest first." }
        hit: { $ref: "#/components/schemas/Hit" }
        locked: { type: boolean, description: Present and true if it is locked. }
        verification: { $ref: "#/components/schemas/Verification" }
        retirement: { $ref: "#/components/schemas/Retirement" }
    Hit:
      description: What a search has found in a note. Words are in lower case and without accents.
      type: object
      required: [words, missingWords]
      properties:
        words: { type: array, items: { type: string }, description: The words as the title and the best passage have them. }
        missingWords: { type: array, items: { type: string }, description: "With `match=best`: the words of `q` that the note lacks." }
        line: { type: integer, description: "The best passage, counted from 1. Missing if the body has none of the words." }
        heading: { type: string, description: The nearest heading at the passage or above it. }
        file: { $ref: "#/components/schemas/FileHit" }
    FileHit:
      description: >-
        With `match=best`, if the words are in a file of the note. The excerpt is then plain text from that file, and
        `line` is that of its link.
      type: object
      required: [id, name, type]
      properties:
        id: { type: string }
        name: { type: string }
        type: { type: string, description: Its media type. }
        page: { type: integer, description: "The page of a PDF, or the slide; counted from 1." }
        sheet: { type: string }
    Correction:
      type: object
      required: [typed, used]
      properties:
        typed: { type: string }
        used: { type: string }
    Path:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "common.yaml#/components/schemas/NoteRef" } }
    Move:
      type: object
      required: [parentId]
      additionalProperties: false
      properties:
        parentId:
          description: Null for the top.
          type: [string, "null"]
          x-go-type: jsontext.Value
          x-go-type-import: { path: encoding/json/jsontext }
          x-go-type-skip-optional-pointer: true
        after:
          description: The sibling that it follows. Null makes it the first; without it, it is the last.
          type: [string, "null"]
          x-go-type: jsontext.Value
          x-go-type-import: { path: encoding/json/jsontext }
          x-go-type-skip-optional-pointer: true
          x-omitempty: true
    MovePreview:
      type: object
      required: [gain, lose, owner, public]
      properties:
        gain: { type: array, items: { $ref: "#/components/schemas/RoleChange" }, description: "The people and groups that would get a role in the note, or a higher one." }
        lose: { type: array, items: { $ref: "#/components/schemas/RoleChange" }, description: "Those that would lose their role, or have a lower one." }
        owner: { $ref: "common.yaml#/components/schemas/Who" }
        public: { type: boolean, description: A public link would show the note that does not show it now. }
    RoleChange:
      description: Either `userId` or `groupId` is there. A missing role is none.
      type: object
      required: [name]
      properties:
        userId: { type: string }
        groupId: { type: string, description: "`everybody` for all people of the workspace." }
        name: { type: string, description: Empty for everybody. }
        before: { $ref: "#/components/schemas/Role" }
        after: { $ref: "#/components/schemas/Role" }
    Duplicate:
      type: object
      additionalProperties: false
      properties:
        title: { type: string, maxLength: 300, description: "Default: the note's." }
        below: { type: boolean, default: false, description: Also the notes below that one sees. Links between them lead to the copies. }
        id: { type: string, description: "A UUID for the copy. If one sees a note with it, that one is the answer." }
    NoteList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/NoteItem" } }
        nextCursor: { type: [string, "null"] }
        corrections: { type: array, items: { $ref: "#/components/schemas/Correction" }, description: "With `match=best`: words that found nothing, and those that were used instead." }
        truncated:
          type: boolean
          description: True on each page of a search if more notes match than all its pages have.
        indexBehind:
          type: boolean
          description: True in a search while changes in the workspace have waited some seconds for the index.
    NewNote:
      type: object
      additionalProperties: false
      properties:
        title: { type: string, maxLength: 300, default: "" }
        body: { type: string, maxLength: 1048576, default: "", description: "Markdown of at most 1,048,576 bytes in UTF-8, which are fewer characters if not all are ASCII." }
        tags: { $ref: "#/components/schemas/TagNames" }
        id: { type: string, description: "A UUID for the note. If one sees a note with it, that one is the answer. 409 `id-taken` for that of a deleted note." }
        templateId: { type: string, description: "The note from which the body is taken. The new note gets only files that this one has." }
        parentId: { type: string, description: "It becomes the last child of this note, and has its owner. 409 `too-deep` below 32 levels." }
        createdAt: { type: string, format: date-time, description: "When it was first written, for a note that comes from elsewhere. Default: now." }
        updatedAt: { type: string, format: date-time, description: "When it was last changed. Default: createdAt." }
        extras: { $ref: "#/components/schemas/NoteExtras" }
    NoteExtras:
      description: Only for `POST /api/v1/import`. They are saved together with a new note. The threads notify nobody, and visitors do not get them.
      type: object
      additionalProperties: false
      properties:
        pinned: { type: boolean }
        archived: { type: boolean }
        draft: { type: boolean, description: Visitors get neither the note nor those below it. }
        threads: { type: array, maxItems: 1000, items: { $ref: "#/components/schemas/ImportedThread" } }
    ImportedThread:
      type: object
      required: [comments]
      additionalProperties: false
      properties:
        comments: { type: array, minItems: 1, maxItems: 1000, items: { type: string, maxLength: 10000 } }
        quote: { type: string, description: "The thread is at the first place of these words, or else about the whole note." }
        resolved: { type: boolean }
    NewNotes:
      type: object
      required: [items]
      additionalProperties: false
      properties:
        items: { type: array, minItems: 1, maxItems: 100, items: { $ref: "#/components/schemas/NewNote" } }
    DeletedImports:
      type: object
      required: [ids]
      properties:
        ids: { type: array, items: { type: string } }
        belowTrashed:
          description: Those of such notes whose parent is in the trash. They can be restored only with it.
          type: array
          items: { $ref: "#/components/schemas/TrashedChild" }
        trashed: { type: array, items: { type: string }, description: All such notes that are in the trash. }
        defaultParentId: { type: string, description: "For a token that is limited to one note: that note. It gets the new notes that name no parent." }
    MissingFiles:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/MissingFile" } }
    MissingFile:
      type: object
      required: [id, noteId]
      properties:
        id: { type: string }
        noteId: { type: string }
    TrashedChild:
      type: object
      required: [id, parentId]
      properties:
        id: { type: string }
        parentId: { type: string }
    ImportedNotes:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/ImportedNote" } }
    ImportedNote:
      type: object
      required: [id]
      properties:
        id: { type: string }
        existed: { type: boolean, description: An earlier request has created it. }
        trashedAt: { type: string, format: date-time, description: It was there already and is in the trash. }
    NoteChange:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        title: { type: string, maxLength: 300 }
        body: { type: string, maxLength: 1048576, description: "Markdown of at most 1,048,576 bytes in UTF-8, which are fewer characters if not all are ASCII." }
        tags: { $ref: "#/components/schemas/TagNames" }
        previous: { $ref: "#/components/schemas/TitleAndTags" }
    TitleAndTags:
      type: object
      description: What a change starts from. If the note has another title or other tags, the response is 412.
      required: [title, tags]
      additionalProperties: false
      properties:
        title: { type: string, maxLength: 300, x-go-type: "*string" }
        tags: { $ref: "#/components/schemas/TagNames" }
    TagNames:
      type: array
      maxItems: 32
      items: { type: string, minLength: 1, maxLength: 64 }
    Role:
      type: string
      enum: [viewer, commenter, editor, owner]
    ShareRole:
      type: string
      enum: [viewer, commenter, editor]
    ShareChange:
      type: object
      required: [role]
      additionalProperties: false
      properties:
        role: { $ref: "#/components/schemas/ShareRole" }
    Share:
      description: "`role` is what the person can do. `ownRole` is what they were given themselves in this note, if anything."
      type: object
      required: [userId, name, role, sharedBy, createdAt]
      properties:
        userId: { type: string }
        name: { type: string }
        role: { $ref: "#/components/schemas/ShareRole" }
        ownRole: { $ref: "#/components/schemas/ShareRole" }
        groups: { type: array, items: { type: string }, description: The ids of the groups through which the person sees the note. }
        reason: { $ref: "#/components/schemas/Reason" }
        sharedBy: { $ref: "common.yaml#/components/schemas/Who" }
        createdAt: { type: string, format: date-time }
    Reason:
      description: The share that gives the role. It is missing if that is their own in this note.
      type: object
      required: [above]
      properties:
        groupId: { type: string, description: The person has it as a member of this group. }
        groupName: { type: string, description: Empty for everybody. }
        above: { type: boolean, description: "It belongs to a note above: to `note`, which is missing unless it is on one's path." }
        note: { $ref: "common.yaml#/components/schemas/NoteRef" }
    GroupShare:
      description: "`role` is what the members can do. `ownRole` is what the group was given in this note, if anything."
      type: object
      required: [groupId, name, members, role, sharedBy, createdAt]
      properties:
        groupId: { type: string, description: "`everybody` for all people of the workspace." }
        name: { type: string, description: Empty for everybody. }
        members: { type: integer }
        role: { $ref: "#/components/schemas/ShareRole" }
        ownRole: { $ref: "#/components/schemas/ShareRole" }
        reason: { $ref: "#/components/schemas/Reason" }
        sharedBy: { $ref: "common.yaml#/components/schemas/Who" }
        createdAt: { type: string, format: date-time }
    GroupShareList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/GroupShare" } }
    AccessRequest:
      type: object
      required: [user, createdAt]
      properties:
        user: { $ref: "common.yaml#/components/schemas/Who" }
        createdAt: { type: string, format: date-time }
    AccessRequestList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/AccessRequest" } }
    ShareList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Share" } }
        nextCursor: { type: [string, "null"] }
    WebhookDraft:
      type: object
      required: [url, format, events]
      additionalProperties: false
      properties:
        url: { type: string, maxLength: 2000 }
        format: { type: string, enum: [json, slack, mattermost, teams] }
        events: { type: array, minItems: 1, items: { type: string }, description: "Some of note.created, note.changed, note.commented, note.moved and note.trashed." }
        noteId: { type: string, description: Only this note and those below it. Required unless the format is json. }
    Webhook:
      type: object
      required: [id, url, format, events, failing, switchedOff, createdAt]
      properties:
        id: { type: string }
        url: { type: string }
        format: { type: string }
        events: { type: array, items: { type: string } }
        noteId: { type: string }
        noteTitle: { type: string, description: Missing if one no longer sees the note. }
        failing: { type: boolean, description: The latest delivery has failed. }
        switchedOff: { type: boolean, description: The receiver has answered 410. Sending a delivery again switches it on. }
        createdAt: { type: string, format: date-time }
        secret: { type: string, description: "For verifying signatures, as Standard Webhooks says. Only in the answer that creates it." }
    WebhookList:
      type: object
      required: [items, disabled]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Webhook" } }
        disabled: { type: boolean, description: The installation sends no webhooks. }
    Delivery:
      type: object
      required: [id, event, noteId, at, attempts, status, failure]
      properties:
        id: { type: string, description: The header webhook-id. }
        event: { type: string }
        noteId: { type: string }
        noteTitle: { type: string, description: Missing if one no longer sees the note. }
        at: { type: string, format: date-time }
        attempts: { type: integer }
        status: { type: integer, description: "Of the last answer; 0 without one." }
        failure: { type: string, description: "Why the last attempt failed: status, private-address, certificate, timeout or unreachable. Empty if none did." }
        nextAttemptAt: { type: string, format: date-time, description: Missing if it is delivered or given up. }
    DeliveryList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Delivery" } }
    TitleList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/NoteTitle" } }
    NoteTitle:
      type: object
      required: [id, title, earlier]
      properties:
        id: { type: string }
        title: { type: string }
        earlier: { type: array, items: { type: string }, description: The last 100 other titles in its history. }
    RevisionItem:
      type: object
      required: [version, title, author, coAuthors, createdAt]
      properties:
        version: { type: integer, format: int32 }
        title: { type: string }
        author: { $ref: "common.yaml#/components/schemas/Who" }
        coAuthors: { type: array, items: { $ref: "common.yaml#/components/schemas/Who" }, description: "The others who typed since the revision before, or who suggested the change." }
        createdAt: { type: string, format: date-time }
    Revision:
      type: object
      required: [version, title, body, tags, author, coAuthors, createdAt]
      properties:
        version: { type: integer, format: int32 }
        title: { type: string }
        body: { type: string }
        tags: { type: array, items: { type: string } }
        author: { $ref: "common.yaml#/components/schemas/Who" }
        coAuthors: { type: array, items: { $ref: "common.yaml#/components/schemas/Who" }, description: "The others who typed since the revision before, or who suggested the change." }
        createdAt: { type: string, format: date-time }
        traceId: { type: string, description: "The trace of the request that made the version, if one was recorded." }
    Notification:
      type: object
      required: [id, kind, noteId, noteTitle, excerpt, actor, createdAt]
      properties:
        id: { type: string }
        kind:
          description: >-
            Why the person is notified: somebody mentioned them, answered in a thread in which they have commented, commented on their note,
            shared a note with them, or asks for a note that they can share.
          type: string
          enum: [mention, reply, comment, share, request]
        noteId: { type: string }
        noteTitle: { type: string }
        threadId: { type: string, description: "Missing, like commentId, if it is not about a comment." }
        commentId: { type: string }
        excerpt: { type: string, description: "The beginning of the comment, in Markdown." }
        actor: { $ref: "common.yaml#/components/schemas/Who" }
        guest: { type: boolean, description: "Present and true if the actor is a visitor of a public link, without an account." }
        createdAt: { type: string, format: date-time }
        readAt: { type: string, format: date-time, description: Missing if the person has not read it. }
        due:
          description: >-
            Only in a reminder: the day (YYYY-MM-DD) on which tasks in the note are due. Its kind is `mention`, and
            its actor is the person who gets it.
          type: string
        quote:
          description: >-
            The Markdown of the words that it is about: the line with the mention as it is now, or the words of the
            thread. Missing if the line is deleted.
          type: string
        line: { type: integer, format: int32, description: "Where that line is now, counted from 1." }
        assigned: { type: boolean, description: Present and true if that line is a task of the person. }
        tasks:
          description: >-
            Up to 5 of the person's tasks: the assigned one, those of a reminder, or the open ones in a shared note.
            They follow the text after a few seconds.
          type: array
          items: { $ref: "#/components/schemas/Task" }
        replacement: { type: string, description: What a suggestion puts in the place of `quote`. }
        outcome:
          description: >-
            For the author of a suggestion: `accepted` or `rejected`. For a reviewer whose review is due: `review`.
            Its kind is `reply`.
          type: string
        changes:
          description: >-
            For a follower of the note: up to 100 notes in its tree that others have changed. Its kind is `comment`.
            It gets further changes until it is read.
          type: array
          items: { $ref: "#/components/schemas/ChangedNote" }
        trashed:
          description: >-
            For a follower: how many notes that they could read others have moved to the trash. `changes` may then be
            empty. If the followed note is among them, `noteTitle` is empty.
          type: integer
          format: int32
    ChangedNote:
      type: object
      required: [noteId, title, authors]
      properties:
        noteId: { type: string }
        title: { type: string }
        authors: { type: array, items: { $ref: "common.yaml#/components/schemas/Who" } }
        since:
          description: The last revision before the first of these changes. Missing for a new or moved note.
          type: integer
          format: int32
    NotificationList:
      type: object
      required: [items, unread, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Notification" } }
        unread: { type: integer, description: How many are not read; 100 if there are more. }
        nextCursor: { type: [string, "null"] }
    NotificationLevel:
      type: object
      required: [level]
      additionalProperties: false
      properties:
        level:
          description: "All comments, those that concern the person (usual), or only those that mention them. It holds for the notes below too, and the nearest choice counts."
          type: string
          enum: [everything, usual, mentions]
        changes:
          description: >-
            Whether the person follows the changes of the note and those below it. The nearest choice counts.
            A request without it leaves it as it is.
          type: boolean
    ReadNotifications:
      description: "Either `ids` or `until`."
      type: object
      additionalProperties: false
      properties:
        ids: { type: array, maxItems: 100, items: { type: string } }
        until: { type: string, description: The id of the newest one that was shown. All up to it are read. }
    TimeZone:
      type: object
      required: [timeZone]
      additionalProperties: false
      properties:
        timeZone: { type: string, maxLength: 64, description: "An IANA name, such as `Europe/Berlin`." }
    Task:
      type: object
      required: [noteId, noteTitle, heading, version, line, text, done, assigneeIds, canEdit, ref]
      properties:
        noteId: { type: string }
        noteTitle: { type: string }
        heading: { type: string, description: The nearest heading above it; empty if there is none. }
        version: { type: integer, format: int32, description: The version of the note from which it was read. }
        line: { type: integer, format: int32, description: Counted from 1. }
        text: { type: string, description: "Up to 300 characters of plain text, without the date." }
        markdown: { type: string, description: "The same as it is written, up to 1,500 characters." }
        parent: { type: string, description: "The list item that it is in, as plain text; missing if there is none." }
        done: { type: boolean }
        cancelled: { type: boolean, description: "Present and true for `[-]`. Such a task is done." }
        due: { type: string, description: YYYY-MM-DD; missing if it has no date. }
        assigneeIds: { type: array, items: { type: string }, description: The people whom it mentions. }
        canEdit: { type: boolean, description: Whether one's role allows to change it. }
        locked: { type: boolean, description: Present and true if the note is locked. }
        ref: { type: string, description: "Names this line of this version, for a change. It is no lasting id." }
    TaskList:
      type: object
      required: [items, truncatedNotes, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Task" } }
        truncatedNotes:
          description: Up to 10 notes with more than 5,000 tasks, of which only the first 5,000 are listed.
          type: array
          items: { $ref: "#/components/schemas/TruncatedNote" }
        count: { type: integer, description: The tasks on this page and the following ones; 500 if there are more. }
        nextCursor: { type: [string, "null"] }
    TruncatedNote:
      type: object
      required: [id, title]
      properties:
        id: { type: string }
        title: { type: string }
    TaskChange:
      type: object
      required: [ref]
      additionalProperties: false
      properties:
        ref: { type: string, maxLength: 64, description: As in the task. }
        done: { type: boolean }
        due: { type: string, maxLength: 10, description: "YYYY-MM-DD, or empty to remove the date." }
    PropertyValue:
      description: A text, or a list of texts.
      oneOf: [{ type: string }, { type: array, items: { type: string } }]
      x-go-type: frontmatter.Value
      x-go-type-import: { path: noteworks.dev/services/api/frontmatter }
    PropertyValues:
      type: object
      additionalProperties: { $ref: "#/components/schemas/PropertyValue" }
    NoteProperties:
      type: object
      required: [version, properties]
      properties:
        version: { type: integer, format: int32, description: The version of the note that has them. }
        properties: { $ref: "#/components/schemas/PropertyValues" }
    Withheld:
      type: object
      description: What visitors miss although members see it in the text.
      required: [section, rows]
      properties:
        draft: { type: boolean, description: "Present and true if it is a draft or below one, so no link shows it." }
        section: { type: boolean, description: A leading section that looks like front matter. }
        rows: { type: boolean, description: The rows of a view that has a filter or cannot be read. }
    PropertyChange:
      type: object
      description: >-
        It has one of `value`, `remove` and `newName`. For the first two, `previous` is the present value, and is
        missing if there is none. The case of `name` does not matter.
      required: [name]
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 100 }
        value: { $ref: "#/components/schemas/PropertyValue" }
        remove: { type: boolean }
        newName: { type: string, maxLength: 100, description: 409 `property-exists` if the note has it already. }
        previous: { $ref: "#/components/schemas/PropertyValue" }
    Row:
      type: object
      required: [id, title, createdAt, updatedAt, version, properties, canEdit]
      properties:
        id: { type: string }
        title: { type: string }
        createdAt: { type: string, format: date-time }
        updatedAt: { type: string, format: date-time }
        version: { type: integer, format: int32, description: "The version that got these properties; 0 if none did." }
        properties: { $ref: "#/components/schemas/PropertyValues" }
        canEdit: { type: boolean, description: Whether one's role allows to change it. }
        locked: { type: boolean, description: Present and true if the note is locked. }
        verification: { $ref: "#/components/schemas/Verification" }
        retired: { type: boolean, description: Present and true if it is retired. }
    RowGroup:
      type: object
      required: [value, count, ids]
      properties:
        value: { type: string, description: Empty for the rows without one. A row with a list is in several groups. }
        count: { type: integer }
        ids: { type: array, items: { type: string }, description: "Its first rows, in order." }
    RowList:
      type: object
      required: [items, count, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Row" } }
        count: { type: integer, description: The rows on all pages. }
        groups:
          description: With `groupBy`, up to 50, sorted by their values. Together they have up to 500 rows.
          type: array
          items: { $ref: "#/components/schemas/RowGroup" }
        moreGroups: { type: boolean, description: Present and true if there are more than 50. }
        nextCursor: { type: [string, "null"] }
    PropertyOffer:
      type: object
      required: [name, list, values]
      properties:
        name: { type: string }
        list: { type: boolean, description: Whether most of the siblings have a list. }
        values: { type: array, items: { type: string } }
    PropertyOfferList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/PropertyOffer" } }
    RevisionList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/RevisionItem" } }
        nextCursor: { type: [string, "null"] }
    TextChange:
      description: >-
        A change of the whole text, as CodeMirror writes a ChangeSet: a number keeps so many UTF-16 units, `[3, "a", "b"]` replaces three by two
        lines. A line break is one unit.
      type: array
      items: {}
      x-go-type: edit.Change
      x-go-type-import: { path: noteworks.dev/services/api/edit }
    NewEdit:
      type: object
      required: [version, change, key]
      properties:
        version: { type: integer, format: int32, minimum: 1, description: The version of the note that the change starts from. }
        change: { $ref: "#/components/schemas/TextChange" }
        key: { type: string, minLength: 1, maxLength: 64, description: Unique for each edit. }
    LateChange:
      type: object
      required: [version, base, edits]
      properties:
        version: { type: integer, format: int32, minimum: 1, description: The last version of the note that the author knows. }
        base: { type: string, description: The text that the first edit starts from. It need not be that of a version. }
        edits:
          type: array
          description: Each starts from the text after the one before.
          minItems: 1
          maxItems: 100
          items: { $ref: "#/components/schemas/LateEdit" }
    LateEdit:
      type: object
      required: [change, key]
      properties:
        change: { $ref: "#/components/schemas/TextChange" }
        key: { type: string, minLength: 1, maxLength: 64, description: Unique for each edit. }
    MergedNote:
      type: object
      required: [note, conflicts]
      properties:
        note: { $ref: "#/components/schemas/Note" }
        conflicts: { type: array, items: { $ref: "#/components/schemas/Conflict" } }
        other: { $ref: "common.yaml#/components/schemas/Who", description: "The author of the other edits since `version`, if that is one person." }
    Conflict:
      type: object
      required: [threadId, saved, late]
      properties:
        threadId: { type: string, description: The suggestion. }
        saved: { type: string, description: What the text has. }
        late: { type: string, description: What is suggested in its place. }
    Changes:
      type: object
      required: [version, versions]
      properties:
        version: { type: integer, format: int32, description: The last one of the list. }
        versions:
          type: array
          items: { $ref: "#/components/schemas/TextVersion" }
    TextVersion:
      type: object
      required: [version, edits]
      properties:
        version: { type: integer, format: int32 }
        edits:
          type: array
          description: Empty if the text has stayed the same.
          items:
            type: object
            required: [key, actorId, change]
            properties:
              key: { type: string, description: "As sent; empty if the text was replaced as a whole." }
              actorId: { type: string }
              assistant: { type: boolean, description: "Present and true if the person's assistant made it." }
              change: { $ref: "#/components/schemas/TextChange" }
              baseChecksum:
                type: string
                description: In a version's first edit, the `Text-Checksum` of the text before. Old edits have none.
              withheld:
                type: array
                description: The parts of the text before that public links leave out, or would with a key, and that the edit has changed.
                items:
                  type: object
                  required: [from, to]
                  properties: { from: { type: integer }, to: { type: integer } }
      x-go-type: edit.Version
      x-go-type-import: { path: noteworks.dev/services/api/edit }
    Thread:
      type: object
      required: [id, revision, quote, comments, createdAt]
      properties:
        id: { type: string }
        revision: { type: integer, format: int32, description: Counts up with each change of the thread. }
        quote: { type: string, description: "The beginning of the words that the thread is about, at most 200 characters; empty for the whole note." }
        anchor: { $ref: "#/components/schemas/TextRange" }
        replacement: { type: string, description: "Present, like the next three, if the thread suggests this text in place of its words." }
        replaces: { type: string, description: "All of those words; empty if it suggests to insert." }
        outdated: { type: boolean, description: "The words have changed, so it cannot be accepted." }
        accepted: { type: boolean, description: "The edit was made. A suggestion that is resolved without it is rejected." }
        conflict: { type: boolean, description: The suggestion is a late change that met a saved one. }
        canKeepBoth: { type: boolean, description: "The conflict is in prose, so `…/keep-both` applies." }
        companions:
          type: array
          items: { type: string }
          description: The ids of the suggestions that are accepted with it if they are open, as are their companions.
        comments: { type: array, items: { $ref: "#/components/schemas/Comment" } }
        createdAt: { type: string, format: date-time }
        resolvedAt: { type: string, format: date-time, description: Missing if the thread is open. }
        resolvedBy: { $ref: "common.yaml#/components/schemas/Who" }
    ThreadList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Thread" } }
    TextRange:
      description: >-
        Words in the text of a version, in UTF-16 units. A line break is one unit. A thread lacks it if it is about the whole note, or if its words
        are gone. So does a suggestion to insert at the very beginning.
      type: object
      required: [version, from, to]
      properties:
        version: { type: integer, format: int32, minimum: 1 }
        from: { type: integer, minimum: 0 }
        to: { type: integer, minimum: 1 }
    NewAnchor:
      description: A TextRange. That of a suggestion may be empty.
      type: object
      required: [version, from, to]
      properties:
        version: { type: integer, format: int32, minimum: 1 }
        from: { type: integer, minimum: 0 }
        to: { type: integer, minimum: 0 }
    Comment:
      type: object
      required: [id, author, body, createdAt, reactions]
      properties:
        id: { type: string }
        author: { $ref: "common.yaml#/components/schemas/Who" }
        guest: { type: boolean, description: "Present and true if the author is a visitor of a public link, without an account. `author.id` is then the link's." }
        body: { type: string, description: Markdown. }
        createdAt: { type: string, format: date-time }
        editedAt: { type: string, format: date-time, description: Missing if nobody has changed the text. }
        public: { type: boolean, description: Its author lets visitors read it. Missing for one of 0.8.0 or earlier. }
        reactions: { type: array, items: { $ref: "#/components/schemas/Reaction" } }
    Reaction:
      type: object
      required: [emoji, userIds]
      properties:
        emoji: { type: string }
        userIds: { type: array, items: { type: string } }
    NewThread:
      type: object
      additionalProperties: false
      properties:
        body: { type: string, maxLength: 10000, description: Markdown. Only a suggestion needs none. }
        public: { $ref: "#/components/schemas/PublicComment" }
        replacement: { type: string, maxLength: 10000, description: "Suggests this text in place of the anchor's words. The anchor may then be empty, to insert." }
        id: { $ref: "#/components/schemas/NewId" }
        anchor: { $ref: "#/components/schemas/NewAnchor" }
    NewComment:
      type: object
      required: [body]
      additionalProperties: false
      properties:
        body: { type: string, minLength: 1, maxLength: 10000, description: Markdown. }
        public: { $ref: "#/components/schemas/PublicComment" }
        id: { $ref: "#/components/schemas/NewId" }
    PublicComment:
      type: boolean
      description: Visitors may read this text, through any link with comments. Without it, they do not.
    NewId:
      type: string
      description: A new UUID in lower case. The same again creates nothing and returns the thread as it is, so repeat a request that got no answer.
    CommentChange:
      type: object
      required: [body]
      additionalProperties: false
      properties:
        body: { type: string, minLength: 1, maxLength: 10000, description: Markdown. }
        public: { $ref: "#/components/schemas/PublicComment" }
    ThreadChange:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        resolved: { type: boolean }
    OwnReactions:
      type: object
      required: [emojis]
      additionalProperties: false
      properties:
        emojis:
          type: array
          maxItems: 8
          description: "Any of 👍 👎 😄 🎉 😕 ❤️ 🚀 👀."
          items: { type: string }
    TagList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [tag, notes]
            properties:
              tag: { type: string }
              notes: { type: integer }
    StaleProblem:
      type: object
      required: [type, title, status, code, current]
      properties:
        type: { type: string }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        code: { type: string }
        traceId: { type: string }
        current: { $ref: "#/components/schemas/Note" }
