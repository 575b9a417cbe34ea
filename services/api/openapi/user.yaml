openapi: 3.1.0
info:
  title: Noteworks, people
  version: 1.0.0
  description: The people of a workspace. Anonymous routes find the workspace by the Host header, all others by the verified access token.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
security: [{ accessToken: [] }]
paths:
  /api/v1/workspace:
    get:
      operationId: getWorkspace
      summary: The workspace of this host, for the sign-in page
      security: []
      responses:
        "200":
          description: The workspace.
          content: { application/json: { schema: { $ref: "#/components/schemas/Workspace" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/workspace/owner:
    put:
      operationId: handOverWorkspace
      summary: Give the workspace to another person, and stay an administrator (owner)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "common.yaml#/components/schemas/NewOwner" } } }
      responses:
        "204": { description: They own the workspace. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/register:
    post:
      operationId: register
      summary: Sign up
      description: >-
        An address with an open invitation needs its code. Without a code, an address at one of `emailDomains` gets an
        invitation by e-mail and 403 `invitation-sent`.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Registration" } } }
      responses:
        "201":
          description: Signed up and in.
          headers: { Set-Cookie: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Session" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/invitation:
    post:
      operationId: openInvitation
      summary: Check the code of an invitation or the join link
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/InvitationCode" } } }
      responses:
        "200":
          description: It works.
          content: { application/json: { schema: { $ref: "#/components/schemas/OpenedInvitation" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/send-invitation:
    post:
      operationId: sendInvitation
      summary: Ask for an invitation by e-mail, for an address at one of the workspace's domains
      description: If the address has an open invitation, the e-mail has another link to that one.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/InvitationRequest" } } }
      responses:
        "202": { description: "It is on its way, unless the address has an account." }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/login:
    post:
      operationId: login
      summary: Sign in
      description: >-
        If the password is right but not enough, the response is 403 `second-factor-needed`, and its `secondFactor`
        lists the accepted factors. Send the request again with `factorCode` or `passkey`. With 403
        `second-factor-setup-needed`, it has an `offer`; completing that adds the factor, and the session has
        `recoveryCodes`. Resetting a password works in the same way. If signing up returns this error, the account
        exists; continue here.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Credentials" } } }
      responses:
        "200":
          description: Signed in. The refresh token is an HttpOnly cookie.
          headers: { Set-Cookie: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Session" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/reset-password:
    post:
      operationId: resetPassword
      summary: Replace a forgotten password, and sign in
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/PasswordReset" } } }
      responses:
        "200":
          description: Signed in. All other sessions have ended, and the code is worth nothing any more.
          headers: { Set-Cookie: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Session" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/send-password-reset:
    post:
      operationId: sendPasswordReset
      summary: Get a link for a new password by e-mail, where the workspace sends any
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/PasswordResetRequest" } } }
      responses:
        "202": { description: "If the address has an account, an e-mail is on its way." }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/refresh:
    post:
      operationId: refresh
      summary: A new access token for the refresh cookie
      description: >-
        A refresh token works once. Using it again within 15 seconds returns the same successor, so two tabs may refresh
        at once. A later use ends the session, because the token was probably copied.
      security: [{ refreshCookie: [] }]
      responses:
        "200":
          description: A new access token; the cookie is replaced.
          headers: { Set-Cookie: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Session" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/logout:
    post:
      operationId: logout
      summary: Sign out; without a session it does nothing
      security: [{ refreshCookie: [] }]
      responses:
        "204":
          description: The session has ended and the cookie is cleared.
          headers: { Set-Cookie: { schema: { type: string } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/oidc/start:
    get:
      operationId: startOidc
      summary: Sign in with the identity provider, for browsers
      description: >-
        The browser comes back to `/sign-in?signed-in=&to=…` with the refresh cookie.
      security: []
      parameters:
        - { name: to, in: query, description: "The app's page to open afterwards, such as /n/ID.", schema: { type: string } }
      responses:
        "303":
          description: To the provider, or for a browser (Accept text/html) after an error to /sign-in?error=CODE.
          headers: { Location: { schema: { type: string } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/oidc/callback:
    get:
      operationId: finishOidc
      summary: The redirect address to register at the identity provider
      security: []
      parameters:
        - { name: code, in: query, schema: { type: string } }
        - { name: state, in: query, schema: { type: string } }
        - { name: iss, in: query, schema: { type: string } }
        - { name: error, in: query, schema: { type: string } }
        - { name: error_description, in: query, schema: { type: string } }
      responses:
        "303":
          description: Signed in, and to the app; or for a browser (Accept text/html) after an error to /sign-in?error=CODE.
          headers: { Location: { schema: { type: string } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/auth/oidc/logout:
    post:
      operationId: logoutOidc
      summary: Back-channel logout, for the identity provider
      security: []
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: { type: object, required: [logout_token], properties: { logout_token: { type: string } } }
      responses:
        "200": { description: The person's sessions from this provider have ended. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me:
    get:
      operationId: getMe
      summary: Get the signed-in person
      responses:
        "200":
          description: The person.
          content: { application/json: { schema: { $ref: "#/components/schemas/User" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: updateMe
      summary: Change one's name, password or e-mails
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ProfileChange" } } }
      responses:
        "200":
          description: The person as changed. A new password ends all other sessions.
          content: { application/json: { schema: { $ref: "#/components/schemas/User" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/email:
    post:
      operationId: requestEmailChange
      summary: Send a link to a new address of oneself
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/EmailChange" } } }
      responses:
        "202": { description: The link is on its way. It works for 24 hours. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    put:
      operationId: confirmEmailChange
      summary: Change one's address with the code of that link
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/EmailProof" } } }
      responses:
        "200":
          description: The person as changed.
          content: { application/json: { schema: { $ref: "#/components/schemas/User" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/factors:
    get:
      operationId: listFactors
      summary: One's passkeys and apps that show codes
      responses:
        "200":
          description: At most 20.
          content: { application/json: { schema: { $ref: "#/components/schemas/FactorList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: addFactor
      summary: Add the passkey or the app that answers the last offer
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewFactor" } } }
      responses:
        "201":
          description: Added. Only the first one comes with recovery codes.
          content: { application/json: { schema: { $ref: "#/components/schemas/RecoveryCodes" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/factors/offer:
    post:
      operationId: offerFactor
      summary: Begin to add a passkey or an app
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Confirmation" } } }
      responses:
        "200":
          description: It lasts 15 minutes and replaces an earlier one.
          content: { application/json: { schema: { $ref: "#/components/schemas/FactorOffer" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/factors/{factorId}/remove:
    parameters: [{ name: factorId, in: path, required: true, schema: { type: string } }]
    post:
      operationId: removeFactor
      summary: Remove a passkey or an app
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Confirmation" } } }
      responses:
        "204": { description: Removed. The recovery codes end with the last one. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/recovery-codes:
    post:
      operationId: renewRecoveryCodes
      summary: Replace one's recovery codes
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/Confirmation" } } }
      responses:
        "200":
          description: The new codes, once only.
          content: { application/json: { schema: { $ref: "#/components/schemas/RecoveryCodes" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/second-factor:
    put:
      operationId: setFactorRule
      summary: Choose whether signing in with a password needs a second factor (owner, administrator)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/FactorRule" } } }
      responses:
        "204": { description: It holds from each person's next sign-in. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/sessions:
    get:
      operationId: listSessions
      summary: Where one is signed in, the latest used first
      responses:
        "200":
          description: At most 100.
          content: { application/json: { schema: { $ref: "#/components/schemas/OpenSessionList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: endOtherSessions
      summary: Sign out everywhere else
      responses:
        "204": { description: Only the session of this request is left. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/sessions/{sessionId}:
    parameters:
      - name: sessionId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: endSession
      summary: Sign out there
      responses:
        "204": { description: The session has ended. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/tokens:
    get:
      operationId: listTokens
      summary: One's API tokens, newest first
      responses:
        "200":
          description: At most 50.
          content: { application/json: { schema: { $ref: "#/components/schemas/ApiTokenList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createToken
      summary: Create an API token for a program
      description: >-
        No token can manage tokens, sessions, webhooks, names, addresses or passwords. Nor can it appoint or dismiss
        administrators, stop requiring a second factor, hand over the workspace or sealed notes, or delete a person who
        has sealed notes. Its `can` is `see-everybody` with the scope `read`, also `share` with `write`, and also that
        of administrators and `download-archive` with `admin`.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/ApiTokenDraft" } } }
      responses:
        "201":
          description: The token's data, and the token itself, once only.
          content: { application/json: { schema: { $ref: "#/components/schemas/ApiTokenWithSecret" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/tokens/{tokenId}:
    parameters:
      - name: tokenId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: endToken
      summary: End an API token
      responses:
        "204": { description: The token is not valid any more. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/apps:
    get:
      operationId: listApps
      summary: The apps that one has connected by OAuth, newest first; each ends like an API token
      responses:
        "200":
          description: They count among the 50 API tokens.
          content: { application/json: { schema: { $ref: "#/components/schemas/AppList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: connectApp
      summary: Give an app access
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/AppConsent" } } }
      responses:
        "201":
          description: Where to send the browser, with the code.
          content: { application/json: { schema: { $ref: "#/components/schemas/AppRedirect" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/apps/request:
    post:
      operationId: readAppRequest
      summary: What an app asks for; changes nothing
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/AppRequest" } } }
      responses:
        "200":
          description: What the consent page shows.
          content: { application/json: { schema: { $ref: "#/components/schemas/AppQuestion" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/connected-apps:
    put:
      operationId: setAppRule
      summary: Choose whether people can connect apps (owner, administrator)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/AppRule" } } }
      responses:
        "204": { description: Forbidding has ended all apps. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/me/push:
    get:
      operationId: getPush
      summary: Whether this browser is told of new notifications by web push
      responses:
        "200":
          description: The state of this session.
          content: { application/json: { schema: { $ref: "#/components/schemas/Push" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    put:
      operationId: subscribe
      summary: Tell this browser of new notifications, as long as the session lasts
      description: >-
        Each web push (RFC 8030) has `{"id":"<notification id>","text":"Ann mentioned you"}`.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/PushSubscription" } } }
      responses:
        "204": { description: It is told from now on. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: unsubscribe
      summary: Do not tell this browser any more
      responses:
        "204": { description: It is not told. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/admission:
    get:
      operationId: getAdmission
      summary: Get the rule for joining (owner, administrator)
      responses:
        "200":
          description: The rules that hold.
          content: { application/json: { schema: { $ref: "#/components/schemas/Admission" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    put:
      operationId: setAdmission
      summary: Choose who can join (owner, administrator), unless the installation has fixed it
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/AdmissionChoice" } } }
      responses:
        "200":
          description: The rules as changed.
          content: { application/json: { schema: { $ref: "#/components/schemas/Admission" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/join-links:
    get:
      operationId: listJoinLinks
      summary: The join link, if one works (owner, administrator)
      responses:
        "200":
          description: At most one.
          content: { application/json: { schema: { $ref: "#/components/schemas/JoinLinkList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createJoinLink
      summary: Invite everybody who gets a link (owner, administrator); replaces an earlier one
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/JoinLinkDraft" } } }
      responses:
        "201":
          description: The link, and once only its code.
          content: { application/json: { schema: { $ref: "#/components/schemas/JoinLinkWithCode" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/join-links/{invitationId}:
    parameters:
      - name: invitationId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: endJoinLink
      summary: End the join link (owner, administrator)
      responses:
        "204": { description: Its code is worth nothing any more. People who have joined stay. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/invitations:
    get:
      operationId: listInvitations
      summary: Invitations that are open (owner, administrator), newest first
      parameters:
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/InvitationList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createInvitation
      summary: Invite somebody by e-mail address (owner, administrator)
      description: >-
        The code lets that address join once, within seven days.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/InvitationDraft" } } }
      responses:
        "201":
          description: The invitation, and once only the code that goes with it. Unless it is sent by e-mail, hand the code over yourself.
          content: { application/json: { schema: { $ref: "#/components/schemas/InvitationWithCode" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/invitations/{invitationId}:
    parameters:
      - name: invitationId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: deleteInvitation
      summary: Take an invitation back (owner, administrator)
      responses:
        "204": { description: Its code is worth nothing any more. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users:
    get:
      operationId: listUsers
      summary: Find people of the workspace
      description: A guest finds only those with whom they share a note.
      parameters:
        - name: email
          in: query
          description: The whole address, compared without case.
          schema: { type: string, maxLength: 254 }
        - name: q
          in: query
          description: A part of the name or the beginning of the address.
          schema: { type: string, maxLength: 100 }
        - name: ids
          in: query
          description: Only the people with these ids, up to 100, separated by commas.
          schema: { type: string, maxLength: 3699 }
        - name: group
          in: query
          description: Only the members of the group with this id.
          schema: { type: string, maxLength: 36 }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page, by name.
          content: { application/json: { schema: { $ref: "#/components/schemas/UserList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    patch:
      operationId: updateUser
      summary: Make a person an administrator (owner), or say how long a guest stays (owner, administrator)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/UserChange" } } }
      responses:
        "200":
          description: The person as changed.
          content: { application/json: { schema: { $ref: "#/components/schemas/User" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deleteUser
      summary: Let a person leave, or delete them for good (owner, administrator)
      description: Without a successor, the person is deleted, and all their notes go to the workspace's owner.
      parameters:
        - name: successor
          in: query
          description: >-
            The id of the member who gets the notes that the person shared, and the pages of their sites.
            The person is deactivated and keeps their name.
            Their private notes are sealed for 30 days, and then deleted.
          schema: { type: string, maxLength: 36 }
      responses:
        "204": { description: The person is out. Their notes follow within seconds. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}/links:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    get:
      operationId: getUserLinks
      summary: What a person has made public (owner, administrator)
      responses:
        "200":
          description: It says nothing of the notes, which may be private.
          content: { application/json: { schema: { $ref: "#/components/schemas/UserLinks" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}/hand-over:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    post:
      operationId: handOverSealedNotes
      summary: Give the sealed notes of a person who has left to a member (owner)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "common.yaml#/components/schemas/NewOwner" } } }
      responses:
        "204": { description: It is in the audit log. The notes follow within seconds. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}/deactivate:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    post:
      operationId: deactivateUser
      summary: Keep a person out (owner, administrator); their notes stay
      responses:
        "204": { description: Deactivated; their sessions have ended. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}/reactivate:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    post:
      operationId: reactivateUser
      summary: Let a person in again (owner, administrator)
      responses:
        "204": { description: Active again. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/users/{userId}/password-reset:
    parameters: [{ $ref: "#/components/parameters/UserId" }]
    post:
      operationId: allowPasswordReset
      summary: Let a person replace a forgotten password (owner)
      responses:
        "201":
          description: A code for the person, once only. It replaces an earlier one. Nothing is sent; hand it over yourself.
          content: { application/json: { schema: { $ref: "#/components/schemas/PasswordResetCode" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/scim-token:
    get:
      operationId: getScimToken
      summary: Whether an identity provider can manage people by SCIM (owner)
      responses:
        "200":
          description: The state.
          content: { application/json: { schema: { $ref: "#/components/schemas/Scim" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createScimToken
      summary: Create the workspace's token for /scim/v2; it replaces an earlier one (owner)
      responses:
        "201":
          description: The token, once only.
          content: { application/json: { schema: { $ref: "#/components/schemas/ScimToken" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: endScimToken
      summary: End that token (owner)
      responses:
        "204": { description: No token works. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/groups:
    get:
      operationId: listGroups
      summary: The groups of people in the workspace, by name
      responses:
        "200":
          description: All groups.
          content: { application/json: { schema: { $ref: "#/components/schemas/GroupList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createGroup
      summary: Create a group (owner, administrator)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/NewGroup" } } }
      responses:
        "201":
          description: The group.
          content: { application/json: { schema: { $ref: "#/components/schemas/GroupItem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/groups/{groupId}:
    parameters:
      - name: groupId
        in: path
        required: true
        schema: { type: string }
    get:
      operationId: getGroup
      summary: A group with all its members; `GET /api/v1/users?group=` returns them in pages
      responses:
        "200":
          description: The group.
          content: { application/json: { schema: { $ref: "#/components/schemas/Group" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    patch:
      operationId: updateGroup
      summary: Rename a group, add and remove members (owner, administrator)
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/GroupChange" } } }
      responses:
        "200":
          description: The group.
          content: { application/json: { schema: { $ref: "#/components/schemas/GroupItem" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deleteGroup
      summary: Delete a group (owner, administrator); its members lose the notes that they see only through it
      responses:
        "204": { description: Deleted. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/links:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listLinks
      summary: The public links of a note, newest first
      responses:
        "200":
          description: At most 50.
          content: { application/json: { schema: { $ref: "#/components/schemas/LinkList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    post:
      operationId: createLink
      summary: Let everybody with a link read the note (owner, editor)
      description: >-
        To create a site, an API token needs the scope `admin`. A link shows nothing while its note is in the trash, is
        a draft or below one, or the workspace is suspended or forbids public links. It is revoked when its creator can
        no longer share the note.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/LinkDraft" } } }
      responses:
        "201":
          description: The link's data, and its address, once only.
          content: { application/json: { schema: { $ref: "#/components/schemas/LinkWithAddress" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/links/{linkId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - name: linkId
        in: path
        required: true
        schema: { type: string }
    delete:
      operationId: endLink
      summary: End a public link (owner, editor)
      responses:
        "204": { description: The link shows nothing any more. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/invitations:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listPendingShares
      summary: The invited people who get a note when they join
      responses:
        "200":
          description: Empty for a guest.
          content: { application/json: { schema: { $ref: "#/components/schemas/PendingShareList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/invitations/{invitationId}:
    parameters:
      - { $ref: "#/components/parameters/NoteId" }
      - { name: invitationId, in: path, required: true, schema: { type: string } }
    put:
      operationId: setPendingShare
      summary: Add a note to an open invitation (owner, administrator), or change its role (editors)
      description: The invitation keeps its link and its kind. The person gets the note if the caller may still share it then.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/PendingRole" } } }
      responses:
        "204": { description: Saved. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
    delete:
      operationId: deletePendingShare
      summary: Take a note out of an open invitation (editors)
      responses:
        "204": { description: The invitation stays open. }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/notes/{id}/sites:
    parameters: [{ $ref: "#/components/parameters/NoteId" }]
    get:
      operationId: listSitePages
      summary: The addresses of a note in the sites of notes above it
      responses:
        "200":
          description: Each `url` is that of the note's page.
          content: { application/json: { schema: { $ref: "#/components/schemas/SiteList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/sites:
    get:
      operationId: listAllSites
      summary: All sites of the workspace, also those that show nothing now (owner, administrator)
      description: It says nothing of the notes that the caller may not share, which may be private.
      responses:
        "200":
          description: By name.
          content: { application/json: { schema: { $ref: "#/components/schemas/ManagedSiteList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/sites/{name}:
    parameters: [{ name: name, in: path, required: true, schema: { type: string } }]
    delete:
      operationId: endSite
      summary: End any site (owner, administrator)
      responses:
        "204": { description: "The site shows nothing any more, and its name is free." }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/links/open:
    post:
      operationId: openLink
      summary: Read a note by its public link
      description: An ended, expired or wrong link answers 404 `link-not-found`. Tries of a password are limited by link and by client address.
      security: []
      parameters:
        - name: Site-Page
          in: header
          description: >-
            The last segment of the address that a visitor of a site asks for, with its slash. Unless it is the note's
            present one, the response has no `rendered`, and no visit is counted.
          schema: { type: string }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/LinkKey" } } }
      responses:
        "200":
          description: The note.
          content: { application/json: { schema: { $ref: "#/components/schemas/LinkedNote" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/links/pages:
    post:
      operationId: listLinkedPages
      summary: List or search the notes of a public link
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/LinkQuery" } } }
      responses:
        "200":
          description: Up to 10,000 notes in the order of the tree, or the 20 best hits.
          content: { application/json: { schema: { $ref: "#/components/schemas/LinkedPageList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }

  /api/v1/links/sites:
    get:
      operationId: listSites
      summary: The names of the workspace's sites, as in robots.txt
      security: []
      responses:
        "200":
          description: Those that are published now.
          content: { application/json: { schema: { $ref: "#/components/schemas/SiteList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }

  /api/v1/links/file:
    post:
      operationId: getLinkedFile
      summary: Read a file that the note of a public link shows
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/LinkedFile" } } }
      responses:
        "200":
          description: "The file. If it cannot be completed, the connection breaks."
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/links/files/{fileId}:
    parameters: [{ name: fileId, in: path, required: true, schema: { type: string } }]
    get:
      operationId: playLinkedFile
      summary: Read a file of a public link in ranges, as a browser's player does
      description: The cookie `nw_file` has the link's secret, the pass if there is one, and the id of a note below the link's, with colons between.
      security: []
      responses:
        "200":
          description: "The file. If it cannot be completed, the connection breaks."
          content: { application/octet-stream: { schema: { type: string, format: binary } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/links/comments:
    post:
      operationId: commentByLink
      summary: Comment on a note by its public link, without an account
      description: >-
        Only links with the role commenter allow it. A second request with the same `id` changes nothing. Visitors
        cannot change or delete their comments, and their mentions notify nobody.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/GuestComment" } } }
      responses:
        "201":
          description: The thread with the comment.
          content: { application/json: { schema: { $ref: "#/components/schemas/LinkedThread" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/checks/sign-in:
    post:
      operationId: checkSignIn
      summary: Test the identity provider without signing anybody in (owner, administrator)
      description: >-
        An answer with a `url` means: keep `attempt`, and send the browser there. It comes back to `/settings#answer=…`. Send both to go on.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: "#/components/schemas/SignInCheck" } } }
      responses:
        "200":
          description: The next step, or the result.
          content: { application/json: { schema: { $ref: "#/components/schemas/Check" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/checks/mail:
    post:
      operationId: checkMail
      summary: Send oneself a mail at once (owner, administrator)
      responses:
        "200":
          description: The result.
          content: { application/json: { schema: { $ref: "#/components/schemas/Check" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/audit:
    get:
      operationId: listAudit
      summary: The audit log (owner, administrator), newest first
      description: >-
        For an action on a note, `address` and `agent` are those of the last use of the session or token, up to five
        minutes earlier, and are empty if it was revoked meanwhile. The first entry of a session or token has its
        `sessionId` as `objectId`. Downloads and exports are recorded at their beginning.
      parameters:
        - { $ref: "#/components/parameters/AuditFrom" }
        - { $ref: "#/components/parameters/AuditTo" }
        - { $ref: "#/components/parameters/AuditPerson" }
        - { $ref: "#/components/parameters/AuditAction" }
        - { $ref: "common.yaml#/components/parameters/Cursor" }
        - { $ref: "common.yaml#/components/parameters/Limit" }
      responses:
        "200":
          description: One page.
          content: { application/json: { schema: { $ref: "#/components/schemas/AuditEntryList" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/audit/download:
    get:
      operationId: downloadAudit
      summary: All entries that match (owner, administrator), newest first, as a file
      parameters:
        - name: format
          in: query
          description: "jsonl has an AuditEntry in each line. csv has the same columns; a text that a spreadsheet would take for a formula begins with an apostrophe."
          schema: { type: string, enum: [csv, jsonl], default: csv }
        - { $ref: "#/components/parameters/AuditFrom" }
        - { $ref: "#/components/parameters/AuditTo" }
        - { $ref: "#/components/parameters/AuditPerson" }
        - { $ref: "#/components/parameters/AuditAction" }
      responses:
        "200":
          description: "The file. If it cannot be completed, the connection breaks."
          content:
            text/csv: { schema: { type: string } }
            application/jsonl: { schema: { type: string } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/backup:
    get:
      operationId: getBackupStatus
      summary: When the workspace was last backed up (owner, administrator)
      responses:
        "200":
          description: What the backups have reported. Backups of whole databases report nothing.
          content: { application/json: { schema: { $ref: "#/components/schemas/BackupStatus" } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
  /api/v1/archive:
    get:
      operationId: downloadArchive
      summary: The whole workspace as a zip file (owner)
      description: Everybody's notes and files, and the hashes of their passwords. docs/reference/archive.md describes the file.
      responses:
        "200":
          description: "The zip file. If it cannot be completed, the connection breaks."
          content: { application/zip: { schema: { type: string, format: binary } } }
        default: { $ref: "common.yaml#/components/responses/Problem" }
components:
  securitySchemes:
    accessToken: { type: http, scheme: bearer, bearerFormat: JWT }
    refreshCookie: { type: apiKey, in: cookie, name: nw_refresh }
  parameters:
    NoteId:
      name: id
      in: path
      required: true
      schema: { type: string }
    UserId:
      name: userId
      in: path
      required: true
      schema: { type: string }
    AuditFrom:
      name: from
      in: query
      description: Entries of this time or later.
      schema: { type: string, format: date-time }
    AuditTo:
      name: to
      in: query
      description: Entries before this time.
      schema: { type: string, format: date-time }
    AuditPerson:
      name: person
      in: query
      description: What this person did, by id.
      schema: { type: string }
    AuditAction:
      name: action
      in: query
      description: Entries with this action.
      schema: { type: string }
  schemas:
    Workspace:
      type: object
      required: [id, slug, title, signUp]
      properties:
        id: { type: string }
        slug: { type: string }
        title: { type: string }
        signUp: { type: string, enum: [open, invitation, closed], description: "The rule for signing up: everybody, invited people, or nobody." }
        providerAdmits: { type: boolean, description: "With `invitation`: the people of the identity provider need none." }
        emailDomains: { type: array, items: { type: string }, description: "If not empty, addresses of these domains only, unless invited." }
        suspended: { type: boolean, description: Nobody comes in for the time being. }
        moving: { type: boolean, description: "With `suspended`: only for some seconds, while the workspace moves to another stack." }
        unavailable: { type: boolean, description: "With `suspended`: its data is missing or being recovered. For the gateway, which then responds with 503 `workspace-unavailable`." }
        host: { type: string, description: "Its own host name, if it has one. Its sites have their addresses there." }
        publicUrl: { type: string, description: "The installation's address, if it is set. It comes before `host`." }
        dataId: { type: string, description: "The identity of its data, if the operator manages the workspace." }
        certificateExpiresAt:
          type: string
          format: date-time
          description: Only if the single binary has failed to renew its TLS certificate in time.
        sendsPush: { type: boolean, description: "Browsers can be told of new notifications by web push." }
        sendsMail: { type: boolean, description: "Invitations, links for forgotten passwords and unread notifications go out by e-mail." }
        apiTokensForbidden: { type: boolean, description: Nobody can create or use API tokens. }
        publicLinksForbidden: { type: boolean, description: "Public links show nothing, and nobody can create one." }
        passwordSignIn: { type: boolean, description: "False: people sign in with the identity provider only." }
        identityProvider: { type: string, description: "The name of the identity provider, if people can sign in with one." }
        requestsPerMinute: { type: integer, minimum: 0, description: "What a gateway lets through; 0 or missing: everything." }
    Registration:
      type: object
      required: [email, name, password]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
        name: { type: string, minLength: 1, maxLength: 100 }
        password: { type: string, minLength: 10, maxLength: 128, description: Every character counts, spaces too. }
        invitation: { type: string, maxLength: 100, description: The code of an invitation of this address or of the join link. }
    Credentials:
      type: object
      required: [email, password]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
        password: { type: string, maxLength: 1024 }
        factorCode: { type: string, maxLength: 100, description: "A code from an app, or a recovery code." }
        passkey: { type: string, maxLength: 16384, description: "The browser's PublicKeyCredential, as JSON." }
    PasswordReset:
      type: object
      required: [code, password]
      additionalProperties: false
      properties:
        code: { type: string, maxLength: 100 }
        password: { type: string, minLength: 10, maxLength: 128 }
        endTokensAndLinks: { type: boolean, description: "Also end the person's API tokens, webhooks and public links, because somebody else may have made them." }
        factorCode: { type: string, maxLength: 100, description: "A code from an app, or a recovery code." }
        passkey: { type: string, maxLength: 16384, description: "The browser's PublicKeyCredential, as JSON." }
    PasswordResetRequest:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
    PasswordResetCode:
      type: object
      required: [code, expiresAt]
      properties:
        code: { type: string, description: "The app's link is /reset-password#reset=CODE." }
        expiresAt: { type: string, format: date-time }
    Session:
      type: object
      required: [user, accessToken, expiresIn]
      properties:
        user: { $ref: "#/components/schemas/User" }
        accessToken: { type: string }
        expiresIn: { type: integer, description: Seconds. }
        recoveryCodes: { type: array, items: { type: string }, description: "Once only, if this sign-in has set up a second factor." }
    FactorQuestion:
      description: The member `secondFactor` of the problems `second-factor-needed` and `second-factor-setup-needed`.
      type: object
      properties:
        app: { type: boolean, description: A code from an app works. }
        passkey: { type: string, description: "PublicKeyCredentialRequestOptions as JSON, if the person has a passkey for this host." }
        offer: { $ref: "#/components/schemas/FactorOffer" }
    FactorOffer:
      type: object
      required: [secret, url, picture]
      properties:
        secret: { type: string, description: "For an app, in base32." }
        url: { type: string, description: "The same as an otpauth address." }
        picture: { type: string, description: "The same as a QR code, in a data URL." }
        passkey: { type: string, description: "PublicKeyCredentialCreationOptions as JSON, unless the host is an IP address." }
    NewFactor:
      type: object
      additionalProperties: false
      properties:
        name: { type: string, maxLength: 100 }
        factorCode: { type: string, maxLength: 100, description: The app's present code. }
        passkey: { type: string, maxLength: 16384, description: "The browser's PublicKeyCredential, as JSON." }
    Factor:
      type: object
      required: [id, kind, name, unreadable, createdAt]
      properties:
        id: { type: string }
        kind: { type: string, examples: [passkey, app] }
        name: { type: string, description: May be empty. }
        host: { type: string, description: The host name at which a passkey works. }
        unreadable: { type: boolean, description: "The app's codes do not work, because its secret was encrypted in another installation." }
        createdAt: { type: string, format: date-time }
        usedAt: { type: string, format: date-time }
    FactorList:
      type: object
      required: [items, recoveryCodesLeft, required, fixed]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Factor" } }
        recoveryCodesLeft: { type: integer }
        required: { type: boolean, description: The workspace requires a second factor. }
        fixed: { type: boolean, description: "The NoteWorkspace says so, and the app cannot change it." }
    FactorRule:
      type: object
      required: [rule]
      additionalProperties: false
      properties:
        rule: { type: string, enum: [optional, required] }
    RecoveryCodes:
      type: object
      required: [recoveryCodes]
      properties:
        recoveryCodes: { type: array, items: { type: string } }
    Confirmation:
      type: object
      required: [currentPassword]
      additionalProperties: false
      properties:
        currentPassword: { type: string, minLength: 1, maxLength: 1024 }
    OpenSession:
      type: object
      required: [id, agent, address, createdAt, usedAt, current]
      properties:
        id: { type: string }
        agent: { type: string, description: What the browser or program calls itself (User-Agent); may be empty. }
        address: { type: string, description: The IP address that it was last used from; may be empty. }
        createdAt: { type: string, format: date-time }
        usedAt: { type: string, format: date-time, description: "A browser that is open renews its session every few minutes." }
        current: { type: boolean, description: The session of this request. }
    OpenSessionList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/OpenSession" } }
    Push:
      type: object
      required: [key, subscribed]
      properties:
        key: { type: string, description: "The applicationServerKey for PushManager.subscribe, in base64url." }
        subscribed: { type: boolean }
    PushSubscription:
      type: object
      required: [endpoint, p256dh, auth]
      additionalProperties: false
      properties:
        endpoint: { type: string, maxLength: 2000 }
        p256dh: { type: string, maxLength: 100, description: In base64url. }
        auth: { type: string, maxLength: 100, description: In base64url. }
    AppRequest:
      type: object
      required: [request]
      additionalProperties: false
      properties:
        request: { type: string, maxLength: 8000, description: "The query with which the app has opened /connect." }
    AppQuestion:
      type: object
      required: [name, host, accesses, refusalUrl]
      properties:
        name: { type: string, description: What the app calls itself. }
        publisher: { type: string, description: "The host of its metadata document, if it has one." }
        host: { type: string, description: "Where the access goes: a host name, localhost, or the scheme of an app with a colon." }
        accesses: { type: array, items: { type: string }, description: "What can be granted, the lowest first." }
        refusalUrl: { type: string, description: Where to send the browser if the person says no. }
    AppConsent:
      type: object
      required: [request, access]
      additionalProperties: false
      properties:
        request: { type: string, maxLength: 8000, description: "The query with which the app has opened /connect." }
        access: { type: string, enum: [read, suggest, write] }
        below: { type: string, description: "The id of a note. The app sees only this note and those below it." }
    AppRedirect:
      type: object
      required: [url]
      properties:
        url: { type: string }
    App:
      type: object
      required: [id, name, host, access, createdAt]
      properties:
        id: { type: string, description: The id of its API token. }
        name: { type: string }
        host: { type: string }
        access: { type: string }
        below: { type: string }
        createdAt: { type: string, format: date-time }
        usedAt: { type: string, format: date-time }
    AppList:
      type: object
      required: [items, url, forbidden]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/App" } }
        url: { type: string, description: The address to give to an assistant. }
        paused:
          type: boolean
          description: One's apps, API tokens and webhooks are paused until one signs in with the identity provider.
        forbidden: { type: boolean, description: The workspace has chosen to allow no apps. }
    AppRule:
      type: object
      required: [rule]
      additionalProperties: false
      properties:
        rule: { type: string, enum: [allowed, forbidden] }
    ApiTokenDraft:
      type: object
      required: [name, scope, expiresInDays]
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 100 }
        scope: { type: string, enum: [read, write, admin], description: "Each includes the one before. Only the owner and administrators can create one with admin." }
        expiresInDays: { type: integer, minimum: 1, maximum: 365 }
        below: { type: string, description: "The id of a note. The token sees only this note and those below it." }
        onlySuggest: { type: boolean, description: "It can comment and suggest, and change nothing else." }
        noSharing: { type: boolean, description: "It can give nobody access to a note." }
    ApiToken:
      type: object
      required: [id, name, scope, createdAt, expiresAt]
      properties:
        id: { type: string }
        name: { type: string }
        scope: { type: string, enum: [read, write, admin] }
        createdAt: { type: string, format: date-time }
        expiresAt: { type: string, format: date-time }
        usedAt: { type: string, format: date-time, description: "The last use, up to five minutes late; missing if there was none." }
        below: { type: string, description: "The id of a note. The token sees only this note and those below it." }
        onlySuggest: { type: boolean, description: "It can comment and suggest, and change nothing else." }
        noSharing: { type: boolean, description: "It can give nobody access to a note." }
    ApiTokenWithSecret:
      allOf:
        - { $ref: "#/components/schemas/ApiToken" }
        - type: object
          required: [token]
          properties:
            token: { type: string, description: "Send it as Authorization: Bearer TOKEN." }
    ApiTokenList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/ApiToken" } }
    User:
      type: object
      required: [id, email, name, role, active, createdAt]
      properties:
        id: { type: string }
        email: { type: string }
        name: { type: string }
        role: { type: string, enum: [owner, member] }
        active: { type: boolean }
        createdAt: { type: string, format: date-time }
        admin: { type: boolean, description: "A member who manages people, groups and settings." }
        guest: { type: boolean, description: "Somebody from outside, who sees only what is shared with them." }
        guestUntil: { type: string, format: date-time, description: "When a guest's access ends, if it does." }
        leaving: { type: string, description: "`started`: their notes wait for a successor. `sealed`: their private notes wait. `done`: nothing waits. Missing for others." }
        sealedUntil: { type: string, format: date-time, description: When their sealed notes are deleted. }
        can: { type: array, items: { type: string }, description: "What they may do in the workspace, such as manage-people; docs/administer/people.md lists all. Only in answers about oneself." }
        actions: { type: array, items: { type: string }, description: "What the caller may do with this person now, such as deactivate; docs/administer/people.md lists all. Missing if nothing." }
        hasPassword: { type: boolean, description: "Whether they can sign in with a password here. Only in answers about oneself." }
        notificationMail: { type: boolean, description: "Whether they get e-mails about unread notifications. Only in answers about oneself." }
        language: { type: string, description: "The language that they chose, if any. Only in answers about oneself." }
        version: { type: string, description: "The version of Noteworks. Only in answers to the owner and administrators about themselves." }
        jaegerUrl: { type: string, description: "Where a browser reaches Jaeger, if that is set. Only in answers to an owner about themselves." }
    ProfileChange:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 100 }
        currentPassword: { type: string, maxLength: 1024, description: Needed with newPassword. }
        newPassword: { type: string, minLength: 10, maxLength: 128 }
        notificationMail: { type: boolean, description: Whether to get e-mails about unread notifications. }
        language:
          type: string
          description: "The language of the app, e-mails and push messages, such as pt-BR. Empty follows the browser."
    EmailChange:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
        currentPassword: { type: string, maxLength: 1024, description: A person without one must have signed in within ten minutes. }
    EmailProof:
      type: object
      required: [code]
      additionalProperties: false
      properties:
        code: { type: string, maxLength: 100, description: "The app's link is /settings#email=CODE." }
    UserChange:
      type: object
      minProperties: 1
      additionalProperties: false
      properties:
        admin: { type: boolean }
        guestDays: { $ref: "#/components/schemas/GuestDays" }
    GuestDays:
      type: integer
      minimum: 0
      maximum: 365
      description: "After so many days from now, a guest's access ends; 0: never."
    Scim:
      type: object
      required: [url]
      properties:
        url: { type: string, description: The address to give to the identity provider. }
        createdAt: { type: string, format: date-time, description: Of the token; missing if there is none. }
    ScimToken:
      type: object
      required: [token]
      properties:
        token: { type: string }
    UserList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/User" } }
        nextCursor: { type: [string, "null"] }
    SignUp:
      type: string
      enum: [open, invitation, closed]
      description: "The rule for signing up: everybody, invited people, or nobody."
    AdmissionChoice:
      type: object
      required: [signUp]
      additionalProperties: false
      properties:
        signUp: { $ref: "#/components/schemas/SignUp" }
        emailDomains: { type: array, maxItems: 50, items: { type: string, maxLength: 253 }, description: "If not empty, verified addresses of these domains only, unless invited. In lower case." }
        providerAdmits: { type: boolean, description: "With `invitation`: the people of the identity provider need none. At Google, only those of `allowedDomains`." }
    Admission:
      type: object
      required: [signUp, emailDomains, fixed, openToStrangers]
      properties:
        signUp: { $ref: "#/components/schemas/SignUp" }
        emailDomains: { type: array, items: { type: string } }
        fixed: { type: boolean, description: "A flag, a chart value or the NoteWorkspace sets these rules. The owner cannot change them." }
        openToStrangers: { type: boolean, description: "Anybody can sign up with a password, and the workspace is not local." }
        providerAdmits: { type: boolean }
        wasOpen: { type: boolean, description: "Sign-up was open by default, and has closed because the workspace is not local. Any choice ends this." }
        publicUrl: { type: string, description: "The address for links that are passed on, if the installation has one." }
    BackupStatus:
      type: object
      required: [overdue]
      properties:
        backedUpAt: { type: string, format: date-time, description: "When the last backup was written, if any was." }
        failure: { type: string, description: "Why the latest scheduled backup failed, if it did: no-room or failed." }
        overdue: { type: boolean, description: "There has been no backup for two days." }
    JoinLinkDraft:
      type: object
      required: [expiresInDays]
      additionalProperties: false
      properties:
        expiresInDays: { type: integer, minimum: 1, maximum: 30 }
    JoinLink:
      type: object
      required: [id, createdAt, expiresAt]
      properties:
        id: { type: string }
        createdAt: { type: string, format: date-time }
        expiresAt: { type: string, format: date-time }
    JoinLinkWithCode:
      allOf:
        - { $ref: "#/components/schemas/JoinLink" }
        - type: object
          required: [code]
          properties:
            code: { type: string, description: "The app's link is /sign-up#invitation=CODE." }
    JoinLinkList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/JoinLink" } }
    InvitationDraft:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
        replace: { type: boolean, description: "Unless it is false, the invitation replaces an open one of the same address. Otherwise that is 409 `already-invited`." }
        guest: { type: boolean, description: The person joins as a guest. }
        guestDays: { $ref: "#/components/schemas/GuestDays" }
        share:
          description: A note that the guest gets when they join, if the caller may still share it then. Those of the caller's earlier invitation of the address stay.
          type: object
          required: [noteId, role]
          additionalProperties: false
          properties:
            noteId: { type: string }
            role: { type: string, description: "`viewer`, `commenter` or `editor`." }
    Invitation:
      type: object
      required: [id, email, createdAt, expiresAt]
      properties:
        guest: { type: boolean }
        mail: { type: string, description: "What became of its e-mail, if it has one: `waiting`, `sent` to the mail server, or `failed`." }
        id: { type: string }
        email: { type: string }
        createdAt: { type: string, format: date-time }
        expiresAt: { type: string, format: date-time }
    InvitationWithCode:
      allOf:
        - { $ref: "#/components/schemas/Invitation" }
        - type: object
          required: [code]
          properties:
            code: { type: string, description: "For the field invitation of a registration. The app's link is /sign-up#invitation=CODE." }
            sent: { type: boolean, description: The invitation also goes out by e-mail. }
            replaced: { type: boolean, description: The link of an earlier invitation has stopped working. }
    InvitationCode:
      type: object
      required: [code]
      additionalProperties: false
      properties:
        code: { type: string, maxLength: 200 }
    OpenedInvitation:
      type: object
      required: [guest]
      properties:
        email: { type: string, description: Missing for the join link. }
        guest: { type: boolean }
    InvitationRequest:
      type: object
      required: [email]
      additionalProperties: false
      properties:
        email: { type: string, maxLength: 254 }
    PendingRole:
      type: object
      required: [role]
      additionalProperties: false
      properties:
        role: { type: string, description: "`viewer`, `commenter` or `editor`." }
    PendingShare:
      type: object
      required: [invitation, role, above]
      properties:
        invitation: { $ref: "#/components/schemas/Invitation" }
        role: { type: string, description: "`viewer`, `commenter` or `editor`." }
        above: { type: boolean, description: The invitation is to a note above. }
    PendingShareList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/PendingShare" } }
    InvitationList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Invitation" } }
        nextCursor: { type: [string, "null"] }
    GroupItem:
      type: object
      required: [id, name, memberCount, createdAt]
      properties:
        id: { type: string }
        name: { type: string }
        memberCount: { type: integer }
        selfJoined:
          description: The people who added themselves in the last 30 days, even if they left again. Only in the list, for the group's members.
          type: array
          items: { $ref: "#/components/schemas/SelfJoin" }
        source: { type: string, description: "The group at the identity provider that this one follows, if any." }
        createdAt: { type: string, format: date-time }
    SelfJoin:
      type: object
      required: [userId, at]
      properties:
        userId: { type: string }
        at: { type: string, format: date-time }
    GroupList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/GroupItem" } }
    Group:
      type: object
      required: [id, name, members, createdAt]
      properties:
        id: { type: string }
        name: { type: string }
        members: { type: array, items: { $ref: "#/components/schemas/User" } }
        source: { type: string }
        createdAt: { type: string, format: date-time }
    NewGroup:
      type: object
      required: [name]
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 100 }
        source: { $ref: "#/components/schemas/GroupSource" }
        members: { $ref: "#/components/schemas/UserIds" }
    GroupChange:
      type: object
      additionalProperties: false
      properties:
        name: { type: string, minLength: 1, maxLength: 100 }
        source: { $ref: "#/components/schemas/GroupSource" }
        add: { $ref: "#/components/schemas/UserIds" }
        remove: { $ref: "#/components/schemas/UserIds" }
    GroupSource:
      type: string
      maxLength: 250
      description: >-
        The name or id of a group in the claim `groups` of the identity provider. When somebody signs in there, they join this group or leave it.
        Empty for none.
    UserIds:
      type: array
      maxItems: 20000
      items: { type: string }
    LinkRole:
      description: "What people with the link may do: read the note, or also read and write comments."
      type: string
      enum: [viewer, commenter]
    LinkDraft:
      type: object
      required: [role]
      additionalProperties: false
      properties:
        role: { $ref: "#/components/schemas/LinkRole" }
        expiresInDays: { type: integer, minimum: 1, maximum: 365, description: Without it the link does not expire. }
        password: { type: string, minLength: 10, maxLength: 128, description: Readers have to give it. }
        below: { type: boolean, default: false, description: "Also show the notes below, down to restricted ones, as they are at each request." }
        preview: { type: boolean, default: false, description: "Chats that show a preview of the link get the note's title and first words, unless there is a password." }
        site:
          type: string
          minLength: 1
          maxLength: 63
          description: >-
            Publishes the note and those below as a site with this name of lower-case letters, digits and hyphens
            (administrator). A site has the role viewer, and no password or expiry. It replaces the note's site of that name.
    Link:
      type: object
      required: [id, role, createdBy, createdAt, hasPassword, preview, below, visits, paused]
      properties:
        id: { type: string }
        role: { $ref: "#/components/schemas/LinkRole" }
        createdBy: { $ref: "common.yaml#/components/schemas/Who" }
        createdAt: { type: string, format: date-time }
        expiresAt: { type: string, format: date-time, description: Missing if the link does not expire. }
        hasPassword: { type: boolean }
        preview: { type: boolean }
        below: { type: boolean, description: It also shows the notes below. }
        visits: { type: integer, format: int64, description: How often the note was opened. It is some seconds late. }
        visitedAt: { type: string, format: date-time, description: The last time. }
        paused: { type: boolean, description: "The link shows nothing, because its creator is deactivated, or can no longer share the note." }
        site: { $ref: "#/components/schemas/Site" }
    Site:
      description: A link with a name. Its secret is `site.` and that name.
      type: object
      required: [name, url]
      properties:
        name: { type: string }
        url: { type: string }
    ManagedSite:
      type: object
      required: [name, url, createdBy, createdAt, visits, paused]
      properties:
        name: { type: string }
        url: { type: string }
        createdBy: { $ref: "common.yaml#/components/schemas/Who" }
        createdAt: { type: string, format: date-time }
        visits: { type: integer, format: int64 }
        paused:
          description: >-
            It shows nothing, because its note is in the trash, or its creator is deactivated or can no longer share
            it. If the creator was deleted, or their account was reclaimed, `createdBy` has an empty id and name.
          type: boolean
        noteId: { type: string, description: "Present if the caller may share the note, and so can take the site over." }
    UserLinks:
      type: object
      required: [links, sites]
      properties:
        links: { type: integer, description: "How many public links end with the person. Expired ones do not count." }
        sites: { type: array, items: { type: string }, description: The names of the sites that are then paused. }
    ManagedSiteList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/ManagedSite" } }
    SiteList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Site" } }
    LinkWithAddress:
      allOf:
        - { $ref: "#/components/schemas/Link" }
        - type: object
          required: [url]
          properties:
            url: { type: string, description: "The address to hand on. Only its hash is stored." }
    LinkList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/Link" } }
    LinkKey:
      type: object
      required: [secret]
      additionalProperties: false
      properties:
        secret: { type: string, maxLength: 100, description: "The last part of the link's address." }
        password: { type: string, maxLength: 1024 }
        pass: { type: string, maxLength: 100, description: The pass from an earlier answer. It replaces the password for twelve hours. }
        noteId: { type: string, description: "A note below the link's, if the link shows those." }
        render: { $ref: "#/components/schemas/LinkFormat" }
    LinkFormat:
      description: Asks for the text as a site has it, with addresses that are relative to its page.
      type: string
      enum: [html, markdown]
    LinkQuery:
      type: object
      required: [secret]
      additionalProperties: false
      properties:
        secret: { type: string, maxLength: 100, description: "The last part of the link's address." }
        pass: { type: string, maxLength: 100, description: Needed if the link has a password. }
        q: { type: string, maxLength: 200, description: Words or their beginnings. A hit has all in its title or published text. }
    LinkedPageList:
      type: object
      required: [items, truncated]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/LinkedPage" } }
        truncated: { type: boolean, description: "There may be more hits, or the link has more than 10,000 notes." }
    LinkedPage:
      type: object
      required: [id, title, depth, hasChildren, updatedAt]
      properties:
        id: { type: string }
        title: { type: string }
        depth: { type: integer, description: 0 for the link's own note. }
        hasChildren: { type: boolean }
        updatedAt: { type: string, format: date-time }
        excerpt: { type: string, description: "Of a hit, as plain text." }
    LinkedNote:
      type: object
      required: [role, title, body, updatedAt]
      properties:
        role: { $ref: "#/components/schemas/LinkRole" }
        title: { type: string }
        body: { type: string, description: Markdown. }
        updatedAt: { type: string, format: date-time }
        pass: { type: string, description: "Present after a password was given." }
        threads:
          description: "The open threads of comments, oldest first, if the link allows to comment."
          type: array
          items: { $ref: "#/components/schemas/LinkedThread" }
        navigation: { $ref: "#/components/schemas/LinkNavigation" }
        id: { type: string }
        retired: { type: boolean, description: Present and true if the team no longer uses the note. }
        replacement: { $ref: "common.yaml#/components/schemas/NoteRef" }
        rendered: { type: string, description: The text in the format that `render` names. }
        language: { type: string, description: "With `rendered`: the language of the link's first pages, such as `fr`." }
    LinkNavigation:
      description: The ways to the other notes of a link that shows those below. Each list has at most 1,000.
      type: object
      required: [above, children, linked]
      properties:
        above: { type: array, items: { $ref: "common.yaml#/components/schemas/NoteRef" }, description: "From the link's note down to the parent." }
        children: { type: array, items: { $ref: "common.yaml#/components/schemas/NoteRef" } }
        linked: { type: array, items: { $ref: "common.yaml#/components/schemas/NoteRef" }, description: Those that the text links to. }
        tree:
          description: >-
            The tree in the order of reading, unfolded along the way to this note and one level below it.
            Each level has up to 100 notes on either side of that way.
          type: array
          items: { $ref: "#/components/schemas/LinkedPage" }
        previous: { $ref: "common.yaml#/components/schemas/NoteRef" }
        next: { $ref: "common.yaml#/components/schemas/NoteRef" }
    LinkedThread:
      type: object
      required: [id, quote, comments]
      properties:
        id: { type: string }
        quote: { type: string, description: "The beginning of the words that it is about; empty for the whole note, and if the note has lost some of them." }
        comments: { type: array, items: { $ref: "#/components/schemas/LinkedComment" } }
    LinkedComment:
      type: object
      required: [id, author, guest, body, createdAt]
      properties:
        id: { type: string }
        author: { type: string, description: The name. }
        guest: { type: boolean, description: The author is a visitor without an account. }
        body: { type: string, description: Markdown. }
        createdAt: { type: string, format: date-time }
    LinkedFile:
      type: object
      required: [secret, id]
      additionalProperties: false
      properties:
        secret: { type: string, maxLength: 100, description: "The last part of the link's address." }
        pass: { type: string, maxLength: 100, description: "Needed if the link has a password: the pass from opening the link." }
        id: { type: string, description: "The file's id." }
        noteId: { type: string, description: "A note below the link's, if the link shows those." }
    GuestComment:
      type: object
      required: [secret, name, body]
      additionalProperties: false
      properties:
        secret: { type: string, maxLength: 100, description: "The last part of the link's address." }
        pass: { type: string, maxLength: 100, description: "Needed if the link has a password: the pass from opening the link." }
        id: { type: string, description: "An id for the comment, a UUID in lower case, so that the request can be repeated." }
        noteId: { type: string, description: "A note below the link's, if the link shows those." }
        threadId: { type: string, description: The thread to reply to. Without it the comment starts one about the whole note. }
        name: { type: string, minLength: 1, maxLength: 100, description: What the author wants to be called. }
        body: { type: string, minLength: 1, maxLength: 10000, description: Markdown. }
    SignInCheck:
      type: object
      additionalProperties: false
      properties:
        attempt: { type: string }
        answer: { type: string }
    Check:
      type: object
      required: [works, said, changes]
      properties:
        works: { type: boolean }
        said: { type: string, description: What the other side answered. }
        changes: { type: array, items: { type: string }, description: "What to change, in English." }
        url: { type: string }
        attempt: { type: string }
    AuditEntry:
      description: Somebody did something. Names are as they were.
      type: object
      required: [id, at, action, objectKind, details, address, agent, traceId]
      properties:
        id: { type: string }
        at: { type: string, format: date-time }
        action: { type: string, description: "What was done, such as note.shared; docs/administer/audit.md lists all." }
        actorId: { type: string, description: "The person who acted, or the account of a failed sign-in, if known." }
        actorName: { type: string }
        sessionId: { type: string, description: The session or the API token with which they did it. }
        objectKind: { type: string, examples: [note, person, session] }
        objectId: { type: string }
        objectName: { type: string, description: "The name of a person or a group, never a note's title." }
        details: { type: object, additionalProperties: { type: string }, examples: [{ person: "0190f3c2-7a11-7c5e-9d3b-5f0e6a1b2c3d", name: Bob, role: editor }] }
        address: { type: string, description: The IP address that it came from; empty if unknown. }
        agent: { type: string, description: What the browser or program calls itself (User-Agent); empty if unknown. }
        traceId: { type: string, description: Empty if no trace was recorded. }
    AuditEntryList:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: "#/components/schemas/AuditEntry" } }
        nextCursor: { type: [string, "null"] }
