package io.phenixdb.storage.catalog.access;

/**
 * The catalog entry of a token. The token itself cannot be computed from it.
 *
 * <p>A backup holds nothing from which a token could be made, and a token cannot be widened because
 * it does not carry its limits.
 *
 * @param name unique in the database
 * @param parent the name of the token that created it, or empty
 * @param expiresMillis in milliseconds since 1970
 * @param publicKey the Ed25519 key that verifies its signature, in Base64
 * @param scram its {@link ScramVerifier} as text
 */
public record TokenDefinition(
    String name,
    String role,
    String parent,
    long expiresMillis,
    TokenLimits limits,
    String publicKey,
    String scram) {
  /** What checks the token of a client that does not send its password. */
  public ScramVerifier scramVerifier() {
    String[] parts = scram.split("\\$", 2);
    return ScramVerifier.parse(parts[0], parts[1]);
  }

  /** The same without key and verifier, for the audit trail. */
  public TokenDefinition withoutVerifiers() {
    return new TokenDefinition(name, role, parent, expiresMillis, limits, "", "");
  }

  @Override
  public String toString() {
    return "token " + name;
  }
}
