package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.ExtendedValues;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A value of INET or CIDR. Its key has the family, the network, the prefix length and the address.
 *
 * @param width the bits of an address: 32 or 128
 * @param prefix the leading bits that name the network
 */
public record Network(int width, BigInteger address, int prefix) {
  public static final int IPV4_BITS = 32;
  public static final int IPV6_BITS = 128;
  private static final int GROUPS = 8;

  /** The value of a stored form. */
  public static Network decode(byte[] value) {
    int length = value[0];
    return new Network(
        length * Byte.SIZE, new BigInteger(1, value, length + 2, length), value[length + 1] & 0xff);
  }

  /** The stored form. */
  public byte[] encode() {
    int length = width / Byte.SIZE;
    byte[] octets = bytes();
    byte[] key = new byte[2 * length + 2];
    key[0] = (byte) length;
    for (int i = 0; i < length; i++) {
      int networkBits = Math.clamp(prefix - (long) Byte.SIZE * i, 0, Byte.SIZE);
      key[1 + i] = (byte) (octets[i] & (0xff00 >> networkBits));
    }
    key[length + 1] = (byte) prefix;
    System.arraycopy(octets, 0, key, length + 2, length);
    return ExtendedValues.of(key);
  }

  /** The address in network byte order. */
  byte[] bytes() {
    return Arrays.copyOfRange(address.setBit(width).toByteArray(), 1, 1 + width / Byte.SIZE);
  }

  /** The bits after the prefix. */
  public BigInteger hostMask() {
    return BigInteger.ONE.shiftLeft(width - prefix).subtract(BigInteger.ONE);
  }

  /** The same without the bits after the prefix. */
  public Network network() {
    return new Network(width, address.andNot(hostMask()), prefix);
  }

  /** Whether another network is this one or a part of it. */
  public boolean contains(Network other) {
    return width == other.width
        && prefix <= other.prefix
        && address.xor(other.address).bitLength() <= width - prefix;
  }

  /** The address without the prefix length. IPv6 has the form of RFC 5952. */
  public String host() {
    if (width == IPV4_BITS) {
      return dotted();
    }
    List<String> groups =
        IntStream.range(0, GROUPS)
            .mapToObj(i ->
                Integer.toHexString(address.shiftRight(width - 16 * (i + 1)).intValue() & 0xffff))
            .toList();
    int start = 0;
    int longest = 0;
    for (int i = 0, run = 0; i < GROUPS; i++) {
      run = groups.get(i).equals("0") ? run + 1 : 0;
      if (run > longest) {
        start = i + 1 - run;
        longest = run;
      }
    }
    if (longest < 2) {
      return String.join(":", groups);
    } else if (start == 0 && (longest == 6 || (longest == 5 && groups.get(5).equals("ffff")))) {
      return (longest == 6 ? "::" : "::ffff:") + dotted();
    }
    return String.join(":", groups.subList(0, start))
        + "::"
        + String.join(":", groups.subList(start + longest, GROUPS));
  }

  private String dotted() {
    int bits = address.intValue();
    return (bits >>> 24)
        + "."
        + (bits >> 16 & 0xff)
        + "."
        + (bits >> 8 & 0xff)
        + "."
        + (bits & 0xff);
  }

  /** The address with the prefix length. */
  public String text() {
    return host() + "/" + prefix;
  }
}
