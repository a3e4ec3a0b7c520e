package io.phenixdb.jdbc.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-SIV (RFC 5297) over the JDK's AES, with CMAC (RFC 4493). Thread-safe. */
final class AesSiv {
  private static final int BLOCK = 16;

  private final Cipher block;
  private final Cipher counter;
  private final SecretKeySpec counterKey;
  private final byte[] fullSubkey;
  private final byte[] paddedSubkey;

  /** A cipher for a key of 32, 48 or 64 bytes. */
  AesSiv(byte[] key) throws GeneralSecurityException {
    int half = key.length / 2;
    block = Cipher.getInstance("AES/ECB/NoPadding");
    block.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, half, "AES"));
    counter = Cipher.getInstance("AES/CTR/NoPadding");
    counterKey = new SecretKeySpec(key, half, half, "AES");
    fullSubkey = doubled(block.doFinal(new byte[BLOCK]));
    paddedSubkey = doubled(fullSubkey);
  }

  /** The synthetic IV and the ciphertext. A nonce is the last of the associated data. */
  synchronized byte[] encrypt(byte[] plain, byte[]... associated) throws GeneralSecurityException {
    byte[] iv = s2v(plain, associated);
    return ByteBuffer.allocate(BLOCK + plain.length).put(iv).put(ctr(iv, plain)).array();
  }

  synchronized byte[] decrypt(byte[] sealed, byte[]... associated) throws GeneralSecurityException {
    if (sealed.length >= BLOCK) {
      byte[] iv = Arrays.copyOf(sealed, BLOCK);
      byte[] plain = ctr(iv, Arrays.copyOfRange(sealed, BLOCK, sealed.length));
      if (MessageDigest.isEqual(iv, s2v(plain, associated))) {
        return plain;
      }
    }
    throw new AEADBadTagException();
  }

  private byte[] ctr(byte[] iv, byte[] input) throws GeneralSecurityException {
    byte[] start = iv.clone();
    start[8] &= 0x7f;
    start[12] &= 0x7f;
    counter.init(Cipher.ENCRYPT_MODE, counterKey, new IvParameterSpec(start));
    return counter.doFinal(input);
  }

  private byte[] s2v(byte[] plain, byte[][] associated) throws GeneralSecurityException {
    byte[] sum = cmac(new byte[BLOCK]);
    for (byte[] data : associated) {
      sum = xor(doubled(sum), 0, cmac(data));
    }
    return cmac(
        plain.length >= BLOCK
            ? xor(plain.clone(), plain.length - BLOCK, sum)
            : xor(padded(plain), 0, doubled(sum)));
  }

  private byte[] cmac(byte[] message) throws GeneralSecurityException {
    byte[] state = new byte[BLOCK];
    int at = 0;
    for (; message.length - at > BLOCK; at += BLOCK) {
      state = block.doFinal(xor(state, 0, Arrays.copyOfRange(message, at, at + BLOCK)));
    }
    byte[] rest = Arrays.copyOfRange(message, at, message.length);
    byte[] last =
        rest.length == BLOCK ? xor(rest, 0, fullSubkey) : xor(padded(rest), 0, paddedSubkey);
    return block.doFinal(xor(state, 0, last));
  }

  private static byte[] padded(byte[] bytes) {
    byte[] padded = Arrays.copyOf(bytes, BLOCK);
    padded[bytes.length] = (byte) 0x80;
    return padded;
  }

  /** Multiplication by x in GF(2^128), without a branch on the value. */
  private static byte[] doubled(byte[] value) {
    byte[] result = new byte[BLOCK];
    for (int i = 0; i < BLOCK; i++) {
      int carry = i + 1 < BLOCK ? (value[i + 1] >> 7) & 1 : (value[0] >> 7) & 0x87;
      result[i] = (byte) ((value[i] << 1) ^ carry);
    }
    return result;
  }

  /** Changes and returns the target. */
  private static byte[] xor(byte[] target, int offset, byte[] mask) {
    for (int i = 0; i < BLOCK; i++) {
      target[offset + i] ^= mask[i];
    }
    return target;
  }
}
