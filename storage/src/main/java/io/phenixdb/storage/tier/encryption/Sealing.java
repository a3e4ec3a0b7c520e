package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * AES-256-GCM under one key: seals and opens pieces, each under a number that never comes again
 * with this key. Thread-safe.
 */
final class Sealing {
  /** What a sealed piece has more than what is in it. */
  static final int TAG_BYTES = 16;

  private static final int NONCE_BYTES = 12;

  /** Few calls with much would be interpreted for a long time, which costs ten times as much. */
  private static final int SLICE_BYTES = 1 << 16;

  /** Looking one up takes as long as encrypting 16 KiB. Each use initializes it again. */
  private static final ThreadLocal<Cipher> CIPHERS = ThreadLocal.withInitial(Sealing::newCipher);

  private final SecretKey key;

  Sealing(SecretKey key) {
    this.key = key;
  }

  private static Cipher newCipher() {
    try {
      return Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new DatabaseException(SqlState.INTERNAL_ERROR, "this JDK has no AES-GCM", e);
    }
  }

  private Cipher begin(int mode, long number, int kind, byte[] associated)
      throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putInt(kind).putLong(number).array();
    Cipher cipher = CIPHERS.get();
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
    if (associated.length > 0) {
      cipher.updateAAD(associated);
    }
    return cipher;
  }

  /**
   * Seals bytes and puts them, with their tag, into another array.
   *
   * @param number the number of the piece
   * @param kind a part of the number: 0, or 1 for the last piece
   */
  void seal(long number, int kind, byte[] associated, Piece in, byte[] out, int outStart) {
    try {
      Cipher cipher = begin(Cipher.ENCRYPT_MODE, number, kind, associated);
      int done = 0;
      int written = 0;
      for (; in.count() - done > SLICE_BYTES; done += SLICE_BYTES) {
        written +=
            cipher.update(in.bytes(), in.start() + done, SLICE_BYTES, out, outStart + written);
      }
      cipher.doFinal(in.bytes(), in.start() + done, in.count() - done, out, outStart + written);
    } catch (GeneralSecurityException e) {
      throw new DatabaseException(SqlState.INTERNAL_ERROR, "cannot encrypt: " + e, e);
    }
  }

  /**
   * Opens what {@link #seal} has made.
   *
   * @param in with the tag
   * @return whether it is whole and was sealed so; if not, nothing is to be read from {@code out}
   */
  boolean open(long number, int kind, byte[] associated, Piece in, byte[] out, int outStart) {
    try {
      begin(Cipher.DECRYPT_MODE, number, kind, associated)
          .doFinal(in.bytes(), in.start(), in.count(), out, outStart);
      return true;
    } catch (AEADBadTagException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new DatabaseException(SqlState.INTERNAL_ERROR, "cannot decrypt: " + e, e);
    }
  }

  /** A part of an array. */
  record Piece(byte[] bytes, int start, int count) {
    /** A whole array. */
    static Piece of(byte[] bytes) {
      return new Piece(bytes, 0, bytes.length);
    }
  }
}
