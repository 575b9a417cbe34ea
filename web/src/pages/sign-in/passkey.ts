// The server's options and the browser's answers are JSON, with bytes in base64url. Browsers convert
// them by themselves only from Chrome 129 and Safari 18.4.

interface Options {
  challenge: string
  rpId?: string
  rp?: { id: string }
  user?: { id: string }
  allowCredentials?: { id: string }[]
  excludeCredentials?: { id: string }[]
}

const bytes = (text: string) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0))
const text = (buffer: ArrayBuffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
const withBytes = (one: { id: string }) => ({ ...one, id: bytes(one.id) })

/** Whether this browser can answer at this address. It cannot without https, or at another host. */
export function canAnswer(json: string | undefined): boolean {
  if (!json || !('PublicKeyCredential' in window)) return false
  const options = JSON.parse(json) as Options
  return (options.rp?.id ?? options.rpId) === location.hostname
}

/** Creates a passkey or uses one, as the options say. Returns undefined if the person or the device refuses. */
export async function answerWithPasskey(json: string): Promise<string | undefined> {
  const options = JSON.parse(json) as Options
  const publicKey: unknown = {
    ...options,
    challenge: bytes(options.challenge),
    user: options.user && withBytes(options.user),
    allowCredentials: options.allowCredentials?.map(withBytes),
    excludeCredentials: options.excludeCredentials?.map(withBytes),
  }
  const asked = options.user
    ? navigator.credentials.create({ publicKey: publicKey as PublicKeyCredentialCreationOptions })
    : navigator.credentials.get({ publicKey: publicKey as PublicKeyCredentialRequestOptions })
  const credential = (await asked.catch(() => null)) as PublicKeyCredential | null
  return credential ? JSON.stringify({ id: credential.id, rawId: text(credential.rawId), type: credential.type, response: fieldsOf(credential.response) }) : undefined
}

function fieldsOf(response: AuthenticatorResponse) {
  const clientDataJSON = text(response.clientDataJSON)
  if ('attestationObject' in response) {
    const made = response as AuthenticatorAttestationResponse
    return { clientDataJSON, attestationObject: text(made.attestationObject), transports: made.getTransports?.() }
  }
  const { authenticatorData, signature, userHandle } = response as AuthenticatorAssertionResponse
  return { clientDataJSON, authenticatorData: text(authenticatorData), signature: text(signature), userHandle: userHandle ? text(userHandle) : undefined }
}
