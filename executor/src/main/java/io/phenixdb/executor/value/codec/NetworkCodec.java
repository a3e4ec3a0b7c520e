package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** INET and CIDR; {@link Network} describes their values. */
final class NetworkCodec implements TypeCodec {
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:(\\d{1,3}(?:\\.\\d{1,3}){0,3})|([\\da-fA-F]*:[\\da-fA-F:.]+))(?:/(\\d{1,3}))?");
  private static final int FAMILY_IPV4 = 2;
  private static final int FAMILY_IPV6 = 3;

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    Matcher parts = TEXT.matcher(text);
    Network value =
        !parts.matches() ? null : parts.group(1) != null ? ipv4(parts, type) : ipv6(parts);
    if (value == null
        || value.prefix() > value.width()
        || (type.is(ExtendedKind.CIDR) && !value.equals(value.network()))) {
      throw Errors.badText(text, type);
    }
    return value.encode();
  }

  /** Octets after the prefix may be left out. A CIDR without a prefix has that of its class. */
  private static @Nullable Network ipv4(Matcher parts, DataType type) {
    int[] octets =
        Arrays.stream(parts.group(1).split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    int given = octets.length * Byte.SIZE;
    int prefix = Network.IPV4_BITS;
    if (parts.group(3) != null) {
      prefix = Integer.parseInt(parts.group(3));
    } else if (type.is(ExtendedKind.CIDR)) {
      prefix =
          Math.max(
              given,
              octets[0] >= 240
                  ? 32
                  : octets[0] >= 224 ? 8 : octets[0] >= 192 ? 24 : octets[0] >= 128 ? 16 : 8);
    }
    if (Arrays.stream(octets).anyMatch(octet -> octet > 0xff)
        || (type.is(ExtendedKind.INET) && prefix / Byte.SIZE > octets.length)) {
      return null;
    }
    long address =
        Arrays.stream(octets).asLongStream().reduce(0, (high, low) -> high << Byte.SIZE | low);
    return Network.of(
        Network.IPV4_BITS, BigInteger.valueOf(address << Network.IPV4_BITS - given), prefix);
  }

  private static @Nullable Network ipv6(Matcher parts) {
    byte[] bytes;
    try {
      bytes = Inet6Address.ofLiteral(parts.group(2)).getAddress();
    } catch (IllegalArgumentException e) {
      return null;
    }
    // Java returns an IPv4-mapped address as its last four bytes.
    BigInteger mapped = BigInteger.valueOf(bytes.length == Integer.BYTES ? 0xffff_0000_0000L : 0);
    int prefix = parts.group(3) == null ? Network.IPV6_BITS : Integer.parseInt(parts.group(3));
    return Network.of(Network.IPV6_BITS, new BigInteger(1, bytes).or(mapped), prefix);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    Network network = Network.decode(value, 0);
    return type.is(ExtendedKind.INET) && network.prefix() == network.width()
        ? network.host()
        : network.text();
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (from.is(ExtendedKind.INET) && to.is(ExtendedKind.CIDR)) {
      return value -> Network.decode((byte[]) value, 0).network().encode();
    }
    return from.is(ExtendedKind.CIDR) && to.is(ExtendedKind.INET) ? UnaryOperator.identity() : null;
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    Network network = Network.decode(value, 0);
    out.integer(network.width() == Network.IPV4_BITS ? FAMILY_IPV4 : FAMILY_IPV6, 1)
        .integer(network.prefix(), 1);
    out.integer(type.is(ExtendedKind.CIDR) ? 1 : 0, 1)
        .integer(network.width() / Byte.SIZE, 1)
        .bytes(network.bytes());
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    int width = in.integer(1) == FAMILY_IPV4 ? Network.IPV4_BITS : Network.IPV6_BITS;
    int prefix = (int) in.integer(1) & 0xff;
    in.integer(1);
    if (in.integer(1) != width / Byte.SIZE) {
      throw BinaryInput.malformed(type, "has an address of the wrong length");
    }
    return Network.of(width, new BigInteger(1, in.bytes(width / Byte.SIZE)), prefix).text();
  }

  /** A cast always shows the prefix length. */
  @Override
  public String castText(byte[] value, DataType to) {
    return Network.decode(value, 0).text();
  }
}
