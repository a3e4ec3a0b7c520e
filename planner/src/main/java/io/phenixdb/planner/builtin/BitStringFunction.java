package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BIGINT;
import static io.phenixdb.storage.type.DataType.DOUBLE;
import static io.phenixdb.storage.type.DataType.INTEGER;
import static io.phenixdb.storage.type.DataType.VARBIT;

/** Functions and operators of bit strings. Two operands of a bitwise operator have one length. */
public enum BitStringFunction implements ExtendedFunction {
  BITS_AND(takes(VARBIT, VARBIT).gives(VARBIT).named("&")),
  BITS_OR(takes(VARBIT, VARBIT).gives(VARBIT).named("|")),
  BITS_XOR(takes(VARBIT, VARBIT).gives(VARBIT).named("#")),
  BITS_NOT(takes(VARBIT).gives(VARBIT).named("~")),
  BITS_LEFT(takes(VARBIT, INTEGER).gives(VARBIT).named("<<")),
  BITS_RIGHT(takes(VARBIT, INTEGER).gives(VARBIT).named(">>")),
  BITS_CONCAT(takes(VARBIT, VARBIT).gives(VARBIT).named("||")),
  BITS_LENGTH(takes(VARBIT).gives(INTEGER).named("LENGTH", "BIT_LENGTH")),
  BITS_OCTET_LENGTH(takes(VARBIT).gives(INTEGER).named("OCTET_LENGTH")),
  BITS_COUNT(takes(VARBIT).gives(BIGINT).named("BIT_COUNT")),
  /** Arguments: bits, position from 0. */
  BITS_GET(takes(VARBIT, INTEGER).gives(INTEGER).named("GET_BIT")),
  BITS_SET(takes(VARBIT, INTEGER, INTEGER).gives(VARBIT).named("SET_BIT")),
  /** Arguments: bits, start from 1 [, length]. */
  BITS_SUBSTRING(takes(VARBIT, INTEGER, INTEGER).requiring(2).gives(VARBIT).named("SUBSTRING")),
  /** Arguments: the bits to find, the bits to search. */
  BITS_POSITION(takes(VARBIT, VARBIT).gives(INTEGER).named("POSITION")),
  BITS_HAMMING_DISTANCE(takes(VARBIT, VARBIT).gives(DOUBLE).named("HAMMING_DISTANCE", "<~>")),
  BITS_JACCARD_DISTANCE(takes(VARBIT, VARBIT).gives(DOUBLE).named("JACCARD_DISTANCE", "<%>")),
  /** Arguments: bits, length; an explicit cast to BIT(n), which cuts or adds zeros at the end. */
  BITS_RESIZED(takes(VARBIT, INTEGER).gives(VARBIT).named("$BITS_RESIZED").hidden()),
  /** Arguments: integer, length; a cast to BIT(n), which takes the last bits. */
  BITS_OF_INTEGER(takes(BIGINT, INTEGER).gives(VARBIT).named("$BITS_OF_INTEGER").hidden());

  private final Declaration declaration;

  BitStringFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
