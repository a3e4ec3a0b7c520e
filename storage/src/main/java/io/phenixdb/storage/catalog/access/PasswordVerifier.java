package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

/**
 * The stored verifier of a password: its Argon2id digest (RFC 9106) under a random salt, with the
 * costs that it was made with, so that costs can be raised and old verifiers still be checked.
 * Stateless and thread-safe; a digest takes {@value #MEMORY_KIB} KiB and some ten milliseconds.
 *
 * <p>The text has the usual form {@code $argon2id$v=19$m=19456,t=2,p=1$SALT$DIGEST}. Behind it
 * stands {@code $SCRAM-SHA-256$ITERATIONS:SALT$STORED:SERVER} for clients that do not send their
 * password ({@link ScramVerifier}); verifiers of earlier releases have the first part alone, and
 * those releases read the first part alone.
 */
public final class PasswordVerifier {
  private static final int MEMORY_KIB = 19_456;
  private static final int PASSES = 2;
  private static final int SALT_BYTES = 16;
  private static final int DIGEST_BYTES = 32;
  private static final int MAX_PASSWORD_BYTES = 1024;
  private static final String SCRAM = "SCRAM-SHA-256";
  private static final String PREFIX = "$argon2id$v=19$m=" + MEMORY_KIB + ",t=" + PASSES + ",p=1$";

  /** Checked in the place of a user that does not exist, so that both take the same time. */
  private static final String NOBODY = PREFIX + "AAAAAAAAAAAAAAAAAAAAAA$" + "A".repeat(43);

  private PasswordVerifier() {}

  /**
   * A new verifier of a password.
   *
   * @throws DatabaseException 22023 for an empty password, or one longer than {@value
   *     #MAX_PASSWORD_BYTES} bytes
   */
  public static String of(String password, SecureRandom random) {
    return of(password, salt(random), random);
  }

  /** A new verifier whose SCRAM part has a given salt: that of the role's tokens. */
  public static String of(String password, byte[] scramSalt, SecureRandom random) {
    byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
    if (bytes.length == 0 || bytes.length > MAX_PASSWORD_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "a password has 1 to " + MAX_PASSWORD_BYTES + " bytes, not " + bytes.length);
    }
    byte[] salt = salt(random);
    Base64.Encoder text = Base64.getEncoder().withoutPadding();
    return PREFIX
        + text.encodeToString(salt)
        + "$"
        + text.encodeToString(digest(bytes, salt, MEMORY_KIB, PASSES))
        + "$"
        + SCRAM
        + "$"
        + ScramVerifier.of(password, scramSalt, ScramVerifier.ITERATIONS).text();
  }

  /**
   * The verifier of a password that a client has hashed as PostgreSQL stores it, or null for
   * another text. It has no digest of its own.
   */
  public static @Nullable String ofScram(String text) {
    String verifier = NOBODY + "$" + text;
    return text.startsWith(SCRAM + "$") && isVerifier(verifier) ? verifier : null;
  }

  /** The SCRAM part of a verifier as PostgreSQL stores it, or null. */
  public static @Nullable String scramText(String verifier) {
    return scram(verifier) instanceof ScramVerifier scram ? SCRAM + "$" + scram.text() : null;
  }

  /** Whether a text is a verifier with this release's costs, as a dump has it for a password. */
  public static boolean isVerifier(String text) {
    String[] parts = text.split("\\$", -1);
    try {
      return text.startsWith(PREFIX)
          && (parts.length == 6
              || (parts.length == 9
                  && scram(text) instanceof ScramVerifier scram
                  && scram.isAffordable()))
          && Base64.getDecoder().decode(parts[4]).length == SALT_BYTES
          && Base64.getDecoder().decode(parts[5]).length == DIGEST_BYTES;
    } catch (IllegalArgumentException | DatabaseException malformed) {
      return false;
    }
  }

  /** A new salt. */
  public static byte[] salt(SecureRandom random) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return salt;
  }

  /**
   * The part of a verifier for clients that do not send their password, or null when the password
   * was set by a release that kept none.
   *
   * @throws DatabaseException XX001 when the verifier is not of the form above
   */
  public static @Nullable ScramVerifier scram(String verifier) {
    String[] parts = verifier.split("\\$", -1);
    if (parts.length <= 6) {
      return null;
    }
    try {
      return ScramVerifier.parse(parts[7], parts[8]);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw unknownForm(e);
    }
  }

  private static DatabaseException unknownForm(RuntimeException cause) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, "the catalog holds a password verifier of unknown form", cause);
  }

  /**
   * Whether a password is the one that a verifier was made of. Takes as long for no verifier as for
   * a wrong password.
   *
   * @param verifier null for a user that does not exist or has no password: never matches
   * @throws DatabaseException XX001 when the verifier is not of the form above
   */
  public static boolean matches(String password, @Nullable String verifier) {
    String[] parts = (verifier == null ? NOBODY : verifier).split("\\$", -1);
    byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
    byte[] tried = bytes.length > MAX_PASSWORD_BYTES ? new byte[0] : bytes;
    try {
      String[] costs = parts[3].split("[=,]", -1);
      byte[] salt = Base64.getDecoder().decode(parts[4]);
      byte[] expected = Base64.getDecoder().decode(parts[5]);
      byte[] actual = digest(tried, salt, Integer.parseInt(costs[1]), Integer.parseInt(costs[3]));
      boolean same =
          verifier != null
                  && verifier.startsWith(NOBODY)
                  && scram(verifier) instanceof ScramVerifier scram
              ? bytes.length > 0 && scram.isOf(password)
              : MessageDigest.isEqual(expected, actual);
      return same && verifier != null && tried.length > 0;
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw unknownForm(e);
    }
  }

  private static byte[] digest(byte[] password, byte[] salt, int memoryKib, int passes) {
    OptionalLibrary.BOUNCY_CASTLE.require("a password");
    Argon2BytesGenerator generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(passes)
            .withParallelism(1)
            .withSalt(salt)
            .build());
    byte[] digest = new byte[DIGEST_BYTES];
    generator.generateBytes(password, digest);
    Arrays.fill(password, (byte) 0);
    return digest;
  }
}
