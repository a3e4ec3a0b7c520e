package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key of a database, from which each file and each opening of the log has one of its own.
 * Immutable; not a record, so that no message ever shows it.
 */
public final class DataKey {
  /** Bytes of every key here. */
  static final int BYTES = 32;

  /** Bytes of the salts that keys are derived with. */
  static final int SALT_BYTES = 32;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final int id;
  private final byte[] bytes;

  /** A key with a number that tells it from the others of a database. */
  DataKey(int id, byte[] bytes) {
    if (bytes.length != BYTES) {
      throw new IllegalArgumentException("a key has " + BYTES + " bytes, not " + bytes.length);
    }
    this.id = id;
    this.bytes = bytes.clone();
  }

  /** A new key. */
  static DataKey random(int id) {
    return new DataKey(id, randomBytes(BYTES));
  }

  /** Cryptographically random bytes. */
  static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Its number in the database. */
  int id() {
    return id;
  }

  /** Its bytes, to be wrapped. */
  byte[] bytes() {
    return bytes.clone();
  }

  /** The key whose other part this is, or the other part of this key: the one undoes the other. */
  DataKey combined(byte[] part) {
    byte[] both = bytes();
    for (int i = 0; i < BYTES; i++) {
      both[i] ^= part[i];
    }
    return new DataKey(id, both);
  }

  /**
   * The key of one file or writer.
   *
   * @param purpose keeps keys apart that have the same salt
   */
  SecretKey derive(byte[] salt, String purpose) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveKey(
              "AES",
              HKDFParameterSpec.ofExtract()
                  .addIKM(new SecretKeySpec(bytes, "Generic"))
                  .addSalt(salt)
                  .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), BYTES));
    } catch (GeneralSecurityException e) {
      throw new DatabaseException(SqlState.INTERNAL_ERROR, "this JDK cannot derive keys", e);
    }
  }
}
