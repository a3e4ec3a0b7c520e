package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.encryption.EncryptedColumn.Mode;
import io.phenixdb.jdbc.error.SqlErrors;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The keys that derive from one key file, and the encryption of values with them. Thread-safe.
 * docs/formats/encrypted-columns.md specifies the derivation and the ciphertexts.
 */
final class ColumnKeys {
  private static final int KEY_BYTES = 32;
  private static final int KEY_ID_BYTES = 8;
  private static final int NONCE_BYTES = 16;
  private static final String HMAC = "HmacSHA256";

  /** No result of valid operands is this large; a damaged ciphertext almost always is. */
  private static final int MAX_RESULT_BITS = 1_024;

  private final SecretKeySpec master;
  private final SecureRandom random = new SecureRandom();
  private final Map<EncryptedColumn, Siv> ciphers = new HashMap<>();
  private @Nullable PaillierKey paillier;

  /** A cipher, and the bytes that its ciphertexts begin with. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Siv(AesSiv cipher, byte[] header) {}

  private ColumnKeys(byte[] key) {
    this.master = new SecretKeySpec(key, HMAC);
  }

  /** Reads a file of 32 bytes in Base64; 08001 for any other. */
  static ColumnKeys read(String file) throws SQLException {
    String problem =
        "the columnKeyFile '" + file + "' is not a readable file of 32 bytes in Base64";
    try {
      byte[] key =
          Base64.getDecoder().decode(Files.readString(Path.of(file)).replace("\uFEFF", "").strip());
      if (key.length != KEY_BYTES) {
        throw SqlErrors.of("08001", problem);
      }
      return new ColumnKeys(key);
    } catch (IOException | IllegalArgumentException e) {
      throw SqlErrors.of("08001", problem, e);
    }
  }

  /** HKDF-Expand (RFC 5869); the key is uniformly random, so it needs no extraction. */
  private byte[] derive(String purpose, int length) throws GeneralSecurityException {
    Mac mac = Mac.getInstance(HMAC);
    mac.init(master);
    ByteBuffer out = ByteBuffer.allocate(length + KEY_BYTES);
    byte[] block = {};
    for (byte counter = 1; out.position() < length; counter++) {
      mac.update(block);
      mac.update(purpose.getBytes(StandardCharsets.UTF_8));
      block = mac.doFinal(new byte[] {counter});
      out.put(block);
    }
    return Arrays.copyOf(out.array(), length);
  }

  private synchronized Siv siv(EncryptedColumn column) throws GeneralSecurityException {
    Siv siv = ciphers.get(column);
    if (siv == null) {
      String purpose = column.name() + ":" + column.mode() + ":" + column.type();
      byte[] header =
          ByteBuffer.allocate(1 + KEY_ID_BYTES)
              .put((byte) (column.mode() == Mode.RANDOMIZED ? 1 : 2))
              .put(derive("id " + purpose, KEY_ID_BYTES))
              .array();
      siv = new Siv(new AesSiv(derive("siv " + purpose, 2 * KEY_BYTES)), header);
      ciphers.put(column, siv);
    }
    return siv;
  }

  private synchronized PaillierKey paillier() throws GeneralSecurityException {
    if (paillier == null) {
      paillier = new PaillierKey(prime("paillier p"), prime("paillier q"));
    }
    return paillier;
  }

  private BigInteger prime(String purpose) throws GeneralSecurityException {
    byte[] start = derive(purpose, PaillierCiphertext.MODULUS_BYTES / 2);
    start[0] |= (byte) 0xc0; // so that the product has its full length
    return new BigInteger(1, start).nextProbablePrime();
  }

  /** The ciphertext of a value; 22023 for one that does not fit the column. */
  byte[] encrypt(EncryptedColumn column, Object value) throws SQLException {
    try {
      if (column.mode() == Mode.ADDITIVE) {
        return paillier().encrypt(column.numbers(value)).encode();
      }
      Siv siv = siv(column);
      byte[] nonce = new byte[nonceBytes(column)];
      random.nextBytes(nonce);
      byte[] sealed = siv.cipher().encrypt(column.encode(value), siv.header(), nonce);
      return ByteBuffer.allocate(siv.header().length + nonce.length + sealed.length)
          .put(siv.header())
          .put(nonce)
          .put(sealed)
          .array();
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw SqlErrors.of(
          "22023", "cannot encrypt a value for column " + column.name() + ": " + e.getMessage(), e);
    }
  }

  /** The value of a ciphertext; 28000 for one of another key, XX001 for a damaged one. */
  Object decrypt(EncryptedColumn column, byte[] stored) throws SQLException {
    try {
      return column.mode() == Mode.ADDITIVE
          ? decryptAdditive(column, stored)
          : decryptSiv(column, stored);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw SqlErrors.of(
          "XX001",
          "a value of the encrypted column "
              + column.name()
              + " is damaged, or was stored without the driver's encryption",
          e);
    }
  }

  private Object decryptAdditive(EncryptedColumn column, byte[] stored)
      throws SQLException, GeneralSecurityException {
    PaillierCiphertext ciphertext = PaillierCiphertext.decode(stored);
    requireKey(ciphertext.modulus().equals(paillier().modulus()), column);
    List<BigDecimal> numbers = paillier().decrypt(ciphertext);
    if (numbers.stream().anyMatch(number -> number.unscaledValue().bitLength() > MAX_RESULT_BITS)) {
      throw new GeneralSecurityException("the plaintext is out of range");
    }
    return column.valueOf(numbers);
  }

  private Object decryptSiv(EncryptedColumn column, byte[] stored)
      throws SQLException, GeneralSecurityException {
    Siv siv = siv(column);
    int start = siv.header().length;
    requireKey(Arrays.equals(Arrays.copyOf(stored, start), siv.header()), column);
    int end = start + nonceBytes(column);
    return column.decode(
        siv.cipher()
            .decrypt(
                Arrays.copyOfRange(stored, end, stored.length),
                siv.header(),
                Arrays.copyOfRange(stored, start, end)));
  }

  private static int nonceBytes(EncryptedColumn column) {
    return column.mode() == Mode.RANDOMIZED ? NONCE_BYTES : 0;
  }

  private static void requireKey(boolean same, EncryptedColumn column) throws SQLException {
    if (!same) {
      throw SqlErrors.of(
          "28000",
          "column " + column.name() + " was not encrypted with this column key, mode and type");
    }
  }
}
