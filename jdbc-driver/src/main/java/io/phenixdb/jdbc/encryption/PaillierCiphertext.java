package io.phenixdb.jdbc.encryption;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Encrypted decimal numbers, and what can be computed on them without the private key (Paillier,
 * "Public-Key Cryptosystems Based on Composite Degree Residuosity Classes", 1999). Immutable. Each
 * method throws {@link IllegalArgumentException} for operands that do not fit.
 *
 * @param modulus the public key n
 * @param scale the plaintexts are the numbers times ten to this power
 * @param components one for a number, several for a vector; each below n squared
 */
public record PaillierCiphertext(BigInteger modulus, int scale, List<BigInteger> components) {
  static final int MODULUS_BYTES = 256;
  static final byte FORMAT = 3;

  /**
   * Of a number or coefficient, on either side of the point. Results stay far below the modulus.
   */
  private static final int MAX_DIGITS = 38;

  private static final int MAX_SCALE = 2 * MAX_DIGITS;
  private static final int HEADER_BYTES = 2 + MODULUS_BYTES;
  private static final int COMPONENT_BYTES = 2 * MODULUS_BYTES;

  public PaillierCiphertext {
    components = List.copyOf(components);
    require(
        scale >= 0 && scale <= MAX_SCALE,
        "the result would have more than " + MAX_SCALE + " decimal places");
  }

  /** Reads what {@link #encode} has written. */
  public static PaillierCiphertext decode(byte[] bytes) {
    require(
        bytes.length > HEADER_BYTES
            && bytes[0] == FORMAT
            && bytes[2] < 0
            && (bytes.length - HEADER_BYTES) % COMPONENT_BYTES == 0,
        "the value is not a Paillier ciphertext");
    List<BigInteger> components = new ArrayList<>();
    for (int at = HEADER_BYTES; at < bytes.length; at += COMPONENT_BYTES) {
      components.add(new BigInteger(1, bytes, at, COMPONENT_BYTES));
    }
    return new PaillierCiphertext(new BigInteger(1, bytes, 2, MODULUS_BYTES), bytes[1], components);
  }

  /** The stored form, as docs/formats/encrypted-columns.md specifies it. */
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + components.size() * COMPONENT_BYTES);
    put(out.put(FORMAT).put((byte) scale), modulus, MODULUS_BYTES);
    components.forEach(component -> put(out, component, COMPONENT_BYTES));
    return out.array();
  }

  private static void put(ByteBuffer out, BigInteger number, int length) {
    byte[] bytes = number.toByteArray();
    int used = Math.min(length, bytes.length);
    out.put(new byte[length - used]).put(bytes, bytes.length - used, used);
  }

  /** The component-wise sum. */
  public PaillierCiphertext plus(PaillierCiphertext other) {
    require(modulus.equals(other.modulus), "the values were encrypted with different column keys");
    requireDimensions(other.components.size());
    int common = Math.max(scale, other.scale);
    BigInteger square = modulus.pow(2);
    List<BigInteger> sums = new ArrayList<>();
    for (int i = 0; i < components.size(); i++) {
      sums.add(rescaled(i, common, square).multiply(other.rescaled(i, common, square)).mod(square));
    }
    return new PaillierCiphertext(modulus, common, sums);
  }

  private BigInteger rescaled(int index, int wanted, BigInteger square) {
    return wanted == scale
        ? components.get(index)
        : components.get(index).modPow(BigInteger.TEN.pow(wanted - scale), square);
  }

  /** The product with a plain number. */
  public PaillierCiphertext times(BigDecimal factor) {
    int places = scaleOf(List.of(factor));
    BigInteger exponent = factor.setScale(places).unscaledValue();
    BigInteger square = modulus.pow(2);
    try {
      return new PaillierCiphertext(
          modulus,
          scale + places,
          components.stream().map(each -> each.modPow(exponent, square)).toList());
    } catch (ArithmeticException noInverse) {
      throw new IllegalArgumentException("the value is not a Paillier ciphertext", noInverse);
    }
  }

  /** The inner product with a plain vector. */
  public PaillierCiphertext dot(List<BigDecimal> coefficients) {
    requireDimensions(coefficients.size());
    return IntStream.range(0, components.size())
        .mapToObj(i ->
            new PaillierCiphertext(modulus, scale, List.of(components.get(i)))
                .times(coefficients.get(i)))
        .reduce(PaillierCiphertext::plus)
        .orElseThrow();
  }

  /** The numbers of a text such as {@code [1, 2.5]}. */
  public static List<BigDecimal> vector(String text) {
    return Arrays.stream(text.strip().replaceAll("^\\[|]$", "").split(",", -1))
        .map(PaillierCiphertext::number)
        .toList();
  }

  /** The number of a text. The message of a failure does not repeat the text. */
  public static BigDecimal number(String text) {
    require(text.length() <= 4 * MAX_DIGITS, "the number is too long");
    try {
      return new BigDecimal(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("the value is not a finite number");
    }
  }

  /** The decimal places that hold all of some numbers. */
  static int scaleOf(List<BigDecimal> numbers) {
    int places = 0;
    for (BigDecimal number : numbers) {
      require(
          number.scale() <= MAX_DIGITS && (long) number.precision() - number.scale() <= MAX_DIGITS,
          "a number has at most " + MAX_DIGITS + " digits before the point, and as many after it");
      places = Math.max(places, number.scale());
    }
    return places;
  }

  private void requireDimensions(int other) {
    require(
        components.size() == other,
        "the vectors have " + components.size() + " and " + other + " dimensions");
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
