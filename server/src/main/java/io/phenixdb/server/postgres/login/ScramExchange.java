package io.phenixdb.server.postgres.login;

import io.phenixdb.storage.catalog.access.ScramVerifier;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * The server's side of one SCRAM exchange (RFC 5802) without channel binding: the client's first
 * message, our challenge, the client's proof, our own. Confined to one thread.
 */
final class ScramExchange {
  private static final int NONCE_BYTES = 18;

  private ScramVerifier verifier;
  private final String header;
  private final String firstBare;
  private final String nonce;
  private String messages = "";

  /**
   * Begins with the client's first message, such as {@code n,,n=,r=NONCE}.
   *
   * @throws DatabaseException 08P01 for any other, 0A000 for channel binding
   */
  ScramExchange(ScramVerifier verifier, String first, SecureRandom random) {
    this.verifier = verifier;
    String[] parts = first.split(",", 3);
    boolean known = parts.length == 3 && (parts[0].equals("n") || parts[0].equals("y"));
    if (!known) {
      throw parts[0].startsWith("p=")
          ? new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "there is no channel binding: do not require it")
          : malformed();
    }
    header = parts[0] + "," + parts[1] + ",";
    firstBare = parts[2];
    byte[] own = new byte[NONCE_BYTES];
    random.nextBytes(own);
    nonce = attribute(firstBare, 'r') + Base64.getEncoder().encodeToString(own);
  }

  private static DatabaseException malformed() {
    return new DatabaseException(SqlState.PROTOCOL_VIOLATION, "a message of SCRAM is malformed");
  }

  private static String attribute(String message, char name) {
    for (String part : message.split(",", -1)) {
      if (part.length() > 2 && part.charAt(0) == name && part.charAt(1) == '=') {
        return part.substring(2);
      }
    }
    throw malformed();
  }

  /** What the client has to answer. */
  String challenge() {
    return "r="
        + nonce
        + ",s="
        + Base64.getEncoder().encodeToString(verifier.salt())
        + ",i="
        + verifier.iterations();
  }

  /**
   * Whether the client's answer shows that it has the password of a verifier, which has the salt of
   * the challenge. The last verifier that was tried makes the {@link #signature}.
   *
   * @throws DatabaseException 08P01 for an answer of another form or exchange
   */
  boolean accepts(String answer, ScramVerifier candidate) {
    verifier = candidate;
    int proofAt = answer.lastIndexOf(",p=");
    String binding = Base64.getEncoder().encodeToString(header.getBytes(StandardCharsets.UTF_8));
    if (proofAt < 0
        || !attribute(answer, 'c').equals(binding)
        || !attribute(answer, 'r').equals(nonce)) {
      throw malformed();
    }
    messages = firstBare + "," + challenge() + "," + answer.substring(0, proofAt);
    try {
      return verifier.accepts(Base64.getDecoder().decode(answer.substring(proofAt + 3)), messages);
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  /** What shows the client that we know its password too. */
  String signature() {
    return "v=" + Base64.getEncoder().encodeToString(verifier.signature(messages));
  }
}
