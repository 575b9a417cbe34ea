// Package archive writes and reads workspace archives: zip files that end with a manifest of what they
// hold. docs/reference/archive.md describes their use.
//
// It promises:
//   - Entries are written and read as streams. Memory grows only with their number.
//   - A file that was cut off, changed or made by somebody else is not read, and the error says why.
//
// # Entries
//
// An archive has these entries:
//   - notes/*.md, trash/*.md: each note for people and other programs, in a folder named after its parent, with its
//     tags and comments in the front matter, and links that work in the unpacked folder.
//   - files/ID/NAME: pictures and other files in notes; files with equal content are there once.
//   - data/*.jsonl: the rows that a restore reads, one JSON object a line.
//   - rules.json: the owner's rules: sign_up (anybody, provider, invitation, closed, or open, which without domains
//     means that nobody has chosen), email_domains, second_factor, apps_forbidden.
//   - manifest.json: the format's version, the program's version, the time, the workspace's slug, title and dataId,
//     the installation whose backup it is, how many webhooks and connected apps it had (notArchived), the number of
//     lines in each data/ entry, and the size and SHA-256 of each entry.
//
// data/ is a consistent snapshot. A page in notes/ or trash/ is written minutes later, and may have a newer text.
// Equal workspaces without pending jobs have equal hashes, even after a restore, except for the audit log and a rule
// that the restore made stricter.
//
// # Rows
//
// Ids are UUIDs, times are in UTC, and binary values are \x with hexadecimal digits. Everybody in the workspace is a
// group whose id is null. The entries of data/ are:
//   - people, a line for each person: id, email, name, sort_name (in lower case), role (owner or member), active,
//     password_hash (Argon2id), mail_muted (no e-mails about notifications), language (empty unless they chose one),
//     version, created_at; admin, guest, guest_until, leaving, sealed_until, deactivated_here (not by SCIM); from
//     SCIM user_name, external_id, given_name, family_name, has_emails, unlisted (deleted there).
//   - identities, a line for each account at an identity provider: issuer, subject, person_id.
//   - factors, a line for each passkey, app or recovery code: id, person_id, kind, name, host, verifier (a public
//     key, or SHA-256), secret (of an app, encrypted), step, created_at, used_at.
//   - groups, a line for each group: id, name, sort_name, source (the provider's group), version, created_at,
//     external_id (from SCIM), self_joined (times by person).
//   - group_members, a line for each person in a group: group_id, person_id.
//   - invitations, a line for each open invitation: id, email (empty for the join link), code_hash (SHA-256),
//     created_at, expires_at, guest (until and shares; null for a member), created_by, mailed_hashes (of the codes
//     that the person requested, joined), member_shares.
//   - links, a line for each public link: id, note_id, person_id (who created it; null for a site without a
//     publisher), hash (SHA-256 of its secret), password (Argon2id), preview, role, created_at, expires_at, visits,
//     visited_at, below, site (its name, or empty).
//   - api_tokens, a line for each API token: id, person_id, name, scope, hash (SHA-256), created_at, expires_at,
//     used_at, address, below, only_suggest, no_sharing.
//   - audit_entries, a line for each entry of the audit log: id, at, action, actor_id, actor_name, session_id,
//     object_kind, object_id, object_name, details, address, agent, trace_id.
//   - notes, a line for each note: id, owner_id, title, body (Markdown), tags, version, created_at, updated_at,
//     updated_by, trashed_at, typing_since, co_authors (the others who typed this version), created_by and trashed_by
//     (null: its owner), trashed_with (the note above that took it along), credit (for its version: an assistant made
//     it, or it was suggestedBy somebody).
//   - places, a line for each note, in its tree: note_id, parent_id, position (siblings are in its order),
//     restricted, draft, locked, retired_at, retired_by, replacement_id (the note to use instead).
//   - verifications, a line for each verified note: note_id, version, verified_by, verified_at, months (0 without an
//     end), due_at, reviewer_id, reminded.
//   - grants, a line for each share of a note: note_id, principal_id (a person or a group), is_group, role (1 viewer,
//     2 commenter, 3 editor), granted_by, granted_at.
//   - note_marks, a line for each note that a person has pinned or archived: note_id, person_id, pinned, archived,
//     changed_at.
//   - note_tags, a line for each tag of a note: note_id, tag_key (equal for equal tags), tag.
//   - note_revisions, a line for each earlier version: note_id, version, title, body, tags, author_id, created_at,
//     co_authors, credit.
//   - note_edits, a line for each version of the last day, or of the last 30 days among a note's latest 1,000:
//     note_id, version, edits (as in the API), created_at.
//   - note_edit_keys, a line for each person with older edits in a note: note_id, person_id, keys (of their last
//     1,000 older edits).
//   - note_threads, a line for each thread of comments: note_id, id, revision, quote, anchor_version, anchor_from,
//     anchor_to, anchor_gone, anchor_vacant, anchor_words (its place in the text), comments (the first one's subject
//     says whether those words were withheld from visitors), created_at, resolved_at, resolved_by, suggestion (words,
//     replacement, accepted, conflict), public_comments (by a comment's id, whether visitors may read it; those of
//     0.8.0 and earlier are missing).
//   - notifications, a line for each notification: person_id, id, kind, note_id, thread_id, comment_id, actor_id,
//     actor_name (of a visitor), created_at, read_at, due (the day of a reminder), outcome (of a suggestion), changes
//     (for a follower: note, since, authors).
//   - time_zones, a line for each person whose browser has reported one: person_id, name.
//   - notification_levels, a line for each choice of notifications: note_id, person_id, level.
//   - follows, a line for each choice to follow a note, or not to: note_id, person_id, follows, since.
//   - access_requests, a line for each person who asks to see a note: note_id, person_id, requested_at.
//   - jobs, a line for each pending background job: kind, args (ids).
//   - note_files, a line for each file: id, note_id, name, type, size, hash (SHA-256), content_id (its folder in
//     files/), created_at, created_by.
//   - deleted_notes, a line for each permanently deleted note, whose id stays taken: id, created_by.
//   - file_uses, a line for each file that another note shows, too: note_id, file_id.
//
// # Other versions
//
// Earlier archives have note_access, note_groups and chores instead of grants, note_marks and jobs, and a restore
// converts them. Those of 0.8.0 and earlier have no audit log. Those of 0.7.0 and earlier have no rules.json and no
// notArchived, and may lack the successor of somebody who left while they were written; the owner gets that person's
// notes by deleting the person. A program rejects a newer archive if it has unknown entries or fields.
//
// Imports the standard library.
package archive
