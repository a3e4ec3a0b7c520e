package io.phenixdb.executor.function.network;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.CIDR;
import static io.phenixdb.storage.column.type.DataType.INET;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.Network;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigInteger;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Functions and operators of INET. A CIDR converts to INET implicitly. */
public enum NetworkFunction implements ComputedFunction {
  INET_WITHIN(takes(INET, INET).gives(BOOLEAN).named("<<")),
  INET_WITHIN_OR_EQUAL(takes(INET, INET).gives(BOOLEAN).named("<<=", "NETWORK_SUBEQ")),
  INET_CONTAINS(takes(INET, INET).gives(BOOLEAN).named(">>")),
  INET_CONTAINS_OR_EQUAL(takes(INET, INET).gives(BOOLEAN).named(">>=", "NETWORK_SUPEQ")),
  INET_OVERLAPS(takes(INET, INET).gives(BOOLEAN).named("&&")),
  INET_NOT(takes(INET).gives(INET).named("~")),
  INET_AND(takes(INET, INET).gives(INET).named("&")),
  INET_OR(takes(INET, INET).gives(INET).named("|")),
  INET_PLUS(takes(INET, BIGINT).gives(INET).named("+")),
  INET_MINUS(takes(INET, BIGINT).gives(INET).named("-")),
  INET_DIFFERENCE(takes(INET, INET).gives(BIGINT).named("-")),
  /** The address as text, without the prefix length. */
  HOST(takes(INET).gives(VARCHAR)),
  /** 4 or 6. */
  FAMILY(takes(INET).gives(INTEGER)),
  MASKLEN(takes(INET).gives(INTEGER)),
  NETMASK(takes(INET).gives(INET)),
  HOSTMASK(takes(INET).gives(INET)),
  NETWORK(takes(INET).gives(CIDR)),
  BROADCAST(takes(INET).gives(INET)),
  /** The length -1 stands for the longest. */
  SET_MASKLEN(takes(INET, INTEGER).gives(INET)),
  CIDR_SET_MASKLEN(takes(CIDR, INTEGER).gives(CIDR).named("SET_MASKLEN")),
  INET_SAME_FAMILY(takes(INET, INET).gives(BOOLEAN)),
  /** The smallest network that contains both. */
  INET_MERGE(takes(INET, INET).gives(CIDR));

  private final Declaration declaration;

  NetworkFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return boxed().appending();
  }

  private BoxedFunction boxed() {
    return switch (this) {
      case INET_WITHIN -> binary((a, b) -> b.contains(a) && b.prefix() < a.prefix());
      case INET_WITHIN_OR_EQUAL -> binary((a, b) -> b.contains(a));
      case INET_CONTAINS -> binary((a, b) -> a.contains(b) && a.prefix() < b.prefix());
      case INET_CONTAINS_OR_EQUAL -> binary(Network::contains);
      case INET_OVERLAPS -> binary((a, b) -> a.contains(b) || b.contains(a));
      case INET_NOT -> unary(a -> a.inverted().encode());
      case INET_AND ->
          binary(
              (a, b) -> a.and(alike(a, b)).withPrefix(Math.max(a.prefix(), b.prefix())).encode());
      case INET_OR ->
          binary((a, b) -> a.or(alike(a, b)).withPrefix(Math.max(a.prefix(), b.prefix())).encode());
      case INET_PLUS ->
          (args, row) -> moved(first(args, row), BigInteger.valueOf(args.longAt(1, row)));
      case INET_MINUS ->
          (args, row) -> moved(first(args, row), BigInteger.valueOf(args.longAt(1, row)).negate());
      case INET_DIFFERENCE -> binary(NetworkFunction::difference);
      case HOST -> unary(Network::host);
      case FAMILY -> unary(a -> a.width() == Network.IPV4_BITS ? 4 : 6);
      case MASKLEN -> unary(Network::prefix);
      case NETMASK -> unary(a -> a.netmask().encode());
      case HOSTMASK -> unary(a -> a.netmask().inverted().encode());
      case NETWORK -> unary(a -> a.network().encode());
      case BROADCAST -> unary(a -> a.or(a.netmask().inverted()).encode());
      case SET_MASKLEN -> (args, row) -> withPrefix(first(args, row), args.intAt(1, row)).encode();
      case CIDR_SET_MASKLEN ->
          (args, row) -> withPrefix(first(args, row), args.intAt(1, row)).network().encode();
      case INET_SAME_FAMILY -> binary((a, b) -> a.width() == b.width());
      case INET_MERGE -> binary(NetworkFunction::merged);
    };
  }

  private static Network first(Arguments args, int row) {
    return Network.decode(args.bytes(0), args.start(0, row));
  }

  private static BoxedFunction unary(Function<Network, Object> function) {
    return (args, row) -> function.apply(first(args, row));
  }

  private static BoxedFunction binary(BiFunction<Network, Network, Object> function) {
    return (args, row) ->
        function.apply(first(args, row), Network.decode(args.bytes(1), args.start(1, row)));
  }

  /** Returns the second operand; 22023 if it is of another family than the first. */
  private static Network alike(Network first, Network second) {
    if (first.width() != second.width()) {
      throw Errors.invalidArgument("an IPv4 and an IPv6 address cannot be combined");
    }
    return second;
  }

  private static byte[] moved(Network value, BigInteger distance) {
    BigInteger address = value.address().add(distance);
    if (address.signum() < 0 || address.bitLength() > value.width()) {
      throw Errors.resultOutOfRange("an addition", DataType.INET);
    }
    return Network.of(value.width(), address, value.prefix()).encode();
  }

  private static long difference(Network first, Network second) {
    BigInteger difference = first.address().subtract(alike(first, second).address());
    if (difference.bitLength() >= Long.SIZE) {
      throw Errors.outOfRange(difference, DataType.BIGINT);
    }
    return difference.longValue();
  }

  private static Network withPrefix(Network value, int prefix) {
    if (prefix < -1 || prefix > value.width()) {
      throw Errors.invalidArgument("a prefix has 0 to " + value.width() + " bits, not " + prefix);
    }
    return value.withPrefix(prefix < 0 ? value.width() : prefix);
  }

  private static byte[] merged(Network first, Network second) {
    int common = first.commonBits(alike(first, second));
    return withPrefix(first, Math.min(common, Math.min(first.prefix(), second.prefix())))
        .network()
        .encode();
  }
}
