package io.phenixdb.migration.model;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * The number of rows and the sum of their hashes, in a form that a source can compute in SQL.
 *
 * <p>The text of a row has {@code n,} for each NULL, and for any other value {@code v}, its text
 * with doubled commas, and a comma. Its hash is the first 60 bits of the SHA-256 of that text in
 * UTF-8.
 *
 * @param hash modulo 2<sup>64</sup>, or null if the source cannot compute it
 */
public record Digest(long rows, @Nullable Long hash) {
  private static final int HASH_BITS = 60;

  /** Reads a count and a sum. */
  public static Digest of(Row result) {
    return new Digest(
        result.number(0),
        result.get(1) == null ? null : new BigDecimal(result.text(1)).longValue());
  }

  /** Whether another digest agrees with all that this one knows. */
  public boolean confirms(Digest other) {
    return rows == other.rows && (hash == null || hash.equals(other.hash));
  }

  /** Computes the digest of rows. Confined to one thread. */
  public static final class Builder {
    private final MessageDigest sha256;
    private long rows;
    private long hash;

    public Builder() {
      try {
        sha256 = MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException(e);
      }
    }

    public void add(Row row) {
      StringBuilder text = new StringBuilder();
      for (String value : row.values()) {
        text.append(value == null ? "n" : "v" + value.replace(",", ",,")).append(',');
      }
      hash +=
          ByteBuffer.wrap(sha256.digest(text.toString().getBytes(StandardCharsets.UTF_8))).getLong()
              >>> (Long.SIZE - HASH_BITS);
      rows++;
    }

    public Digest build() {
      return new Digest(rows, hash);
    }
  }
}
