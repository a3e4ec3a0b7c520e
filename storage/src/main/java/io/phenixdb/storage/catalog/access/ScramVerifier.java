package io.phenixdb.storage.catalog.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The stored verifier of a password for SCRAM-SHA-256 (RFC 5802, RFC 7677). Immutable; the arrays
 * are not changed.
 *
 * @param iterations of PBKDF2
 * @param salt of PBKDF2
 * @param storedKey the RFC's StoredKey: what a client's proof is checked with
 * @param serverKey the RFC's ServerKey: what the server's own proof is made with
 */
@SuppressWarnings("ArrayRecordComponent")
public record ScramVerifier(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
  /** RFC 7677 asks for 4,096 at least and has 15,000 for what is new. */
  public static final int ITERATIONS = 15_000;

  private static final String HASH = "SHA-256";
  private static final String HMAC = "HmacSHA256";
  private static final int KEY_BITS = 256;

  /** The verifier of a password under a salt. */
  public static ScramVerifier of(String password, byte[] salt, int iterations) {
    byte[] salted = saltedPassword(password, salt, iterations);
    return new ScramVerifier(
        iterations, salt, hash(hmac(salted, "Client Key")), hmac(salted, "Server Key"));
  }

  /**
   * The verifier of its text, {@code ITERATIONS:SALT$STORED:SERVER}.
   *
   * @throws IllegalArgumentException for any other text
   */
  static ScramVerifier parse(String costs, String keys) {
    String[] cost = costs.split(":", -1);
    String[] key = keys.split(":", -1);
    if (cost.length != 2 || key.length != 2) {
      throw new IllegalArgumentException("no SCRAM verifier");
    }
    Base64.Decoder base64 = Base64.getDecoder();
    return new ScramVerifier(
        Integer.parseInt(cost[0]),
        base64.decode(cost[1]),
        base64.decode(key[0]),
        base64.decode(key[1]));
  }

  /** The text that {@link #parse} reads. */
  public String text() {
    Base64.Encoder base64 = Base64.getEncoder();
    return iterations
        + ":"
        + base64.encodeToString(salt)
        + "$"
        + base64.encodeToString(storedKey)
        + ":"
        + base64.encodeToString(serverKey);
  }

  /** Whether it is well formed, and a login with it takes no more work than with a new one. */
  boolean isAffordable() {
    return iterations > 0
        && iterations <= ITERATIONS
        && salt.length > 0
        && storedKey.length == KEY_BITS / Byte.SIZE;
  }

  /** Whether it was made of a password. */
  boolean isOf(String password) {
    return MessageDigest.isEqual(of(password, salt, iterations).storedKey, storedKey);
  }

  /** Whether a client's proof for the messages that were exchanged shows the password. */
  public boolean accepts(byte[] proof, String messages) {
    byte[] signature = hmac(storedKey, messages);
    if (proof.length != signature.length) {
      return false;
    }
    byte[] clientKey = new byte[proof.length];
    for (int i = 0; i < proof.length; i++) {
      clientKey[i] = (byte) (proof[i] ^ signature[i]);
    }
    return MessageDigest.isEqual(hash(clientKey), storedKey);
  }

  /** The server's own proof that it knows the password's verifier. */
  public byte[] signature(String messages) {
    return hmac(serverKey, messages);
  }

  private static byte[] saltedPassword(String password, byte[] salt, int iterations) {
    PBEKeySpec key = new PBEKeySpec(prepared(password).toCharArray(), salt, iterations, KEY_BITS);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(key).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has PBKDF2 with SHA-256", e);
    } finally {
      key.clearPassword();
    }
  }

  /** SASLprep (RFC 4013), as clients do it: what it forbids stays as it is. */
  private static String prepared(String password) {
    if (password.chars().allMatch(c -> c < 0x80)) {
      return password;
    }
    String mapped =
        password
            .replaceAll("\\p{Zs}", " ")
            .replaceAll(
                "[\\u00ad\\u034f\\u1806\\u180b-\\u180d\\u200b-\\u200d\\u2060\\ufe00-\\ufe0f\\ufeff]",
                "");
    String normal = Normalizer.normalize(mapped, Normalizer.Form.NFKC);
    boolean forbidden =
        normal.isEmpty()
            || normal.codePoints().anyMatch(Character::isISOControl)
            || mapped.codePoints().anyMatch(ScramVerifier::isEmoji);
    return forbidden ? password : normal;
  }

  /**
   * Whether it lies in the blocks of emoji, which SASLprep forbids as unassigned in Unicode 3.2.
   */
  private static boolean isEmoji(int codePoint) {
    return codePoint >= 0x1f000 && codePoint <= 0x1ffff;
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has HMAC with SHA-256", e);
    }
  }

  private static byte[] hash(byte[] bytes) {
    try {
      return MessageDigest.getInstance(HASH).digest(bytes);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** Without the keys, which no message may show. */
  @Override
  public String toString() {
    return "SCRAM-SHA-256 verifier";
  }
}
