package io.phenixdb.executor.value.codec;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A value of INET or CIDR. Its key has the family, the network, the prefix length and the address.
 *
 * @param width the bits of an address: 32 or 128
 * @param high the first 64 bits of the address; an IPv4 address is followed by zeros
 * @param low the other 64 bits
 * @param prefix the leading bits that name the network
 */
public record Network(int width, long high, long low, int prefix) {
  public static final int IPV4_BITS = 32;
  public static final int IPV6_BITS = 128;

  private static final int GROUPS = 8;

  /** The value of an address that is given as a number. */
  public static Network of(int width, BigInteger address, int prefix) {
    BigInteger bits = address.shiftLeft(IPV6_BITS - width);
    return new Network(width, bits.shiftRight(Long.SIZE).longValue(), bits.longValue(), prefix);
  }

  /** The value of the stored form that starts at a position. */
  public static Network decode(byte[] bytes, int start) {
    int length = bytes[start];
    int prefix = bytes[start + length + 1] & 0xff;
    int address = start + length + 2;
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return length == Integer.BYTES
        ? new Network(IPV4_BITS, (long) in.getInt(address) << Integer.SIZE, 0, prefix)
        : new Network(IPV6_BITS, in.getLong(address), in.getLong(address + Long.BYTES), prefix);
  }

  /** The stored form. Its last byte is the length of the tail, which is empty. */
  public byte[] encode() {
    int length = width / Byte.SIZE;
    ByteBuffer out = ByteBuffer.allocate(2 * length + 3).put((byte) length);
    return putAddress(network().putAddress(out).put((byte) prefix)).array();
  }

  private ByteBuffer putAddress(ByteBuffer out) {
    return width == IPV4_BITS
        ? out.putInt((int) (high >>> Integer.SIZE))
        : out.putLong(high).putLong(low);
  }

  /** The address in network byte order. */
  byte[] bytes() {
    return putAddress(ByteBuffer.allocate(width / Byte.SIZE)).array();
  }

  /** The address as a number. */
  public BigInteger address() {
    return new BigInteger(1, bytes());
  }

  /** The same address with another prefix length. */
  public Network withPrefix(int length) {
    return new Network(width, high, low, length);
  }

  /** A long whose first bits are set. */
  private static long leadingOnes(int count) {
    return count <= 0 ? 0 : -1L << Math.max(0, Long.SIZE - count);
  }

  /** The address that has the bits of the prefix set. */
  public Network netmask() {
    return new Network(width, leadingOnes(prefix), leadingOnes(prefix - Long.SIZE), width);
  }

  /** The same with each bit of the address inverted. */
  public Network inverted() {
    return new Network(
        width, high ^ leadingOnes(width), low ^ leadingOnes(width - Long.SIZE), prefix);
  }

  /** The bits that both addresses have, with the prefix length of this one. */
  public Network and(Network other) {
    return new Network(width, high & other.high, low & other.low, prefix);
  }

  /** The bits that either address has, with the prefix length of this one. */
  public Network or(Network other) {
    return new Network(width, high | other.high, low | other.low, prefix);
  }

  /** The same without the bits after the prefix. */
  public Network network() {
    return and(netmask());
  }

  /** The number of leading bits in which two addresses agree; 128 if they are equal. */
  public int commonBits(Network other) {
    return high != other.high
        ? Long.numberOfLeadingZeros(high ^ other.high)
        : Long.SIZE + Long.numberOfLeadingZeros(low ^ other.low);
  }

  /** Whether another network is this one or a part of it. */
  public boolean contains(Network other) {
    return width == other.width && prefix <= other.prefix && commonBits(other) >= prefix;
  }

  /** The address without the prefix length. IPv6 has the form of RFC 5952. */
  public String host() {
    if (width == IPV4_BITS) {
      return dotted();
    }
    List<String> groups =
        IntStream.range(0, GROUPS)
            .mapToObj(i ->
                Long.toHexString((i < GROUPS / 2 ? high : low) >>> (48 - 16 * (i % 4)) & 0xffff))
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
    int bits = (int) (width == IPV4_BITS ? high >>> Integer.SIZE : low);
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
