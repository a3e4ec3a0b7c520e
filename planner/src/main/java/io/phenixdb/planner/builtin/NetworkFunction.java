package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BIGINT;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.CIDR;
import static io.phenixdb.storage.type.DataType.INET;
import static io.phenixdb.storage.type.DataType.INTEGER;
import static io.phenixdb.storage.type.DataType.VARCHAR;

/** Functions and operators of INET. A CIDR converts to INET implicitly. */
public enum NetworkFunction implements ExtendedFunction {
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
}
