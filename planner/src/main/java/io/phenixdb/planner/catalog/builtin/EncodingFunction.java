package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

/** Digests, encodings and quotations. */
public enum EncodingFunction implements ScalarFunction {
  MD5(takes(VARCHAR).gives(VARCHAR).or(takes(VARBINARY).gives(VARCHAR))),
  /** Arguments: binary; binary. */
  SHA224(takes(VARBINARY).gives(VARBINARY)),
  SHA256(takes(VARBINARY).gives(VARBINARY)),
  SHA384(takes(VARBINARY).gives(VARBINARY)),
  SHA512(takes(VARBINARY).gives(VARBINARY)),
  TO_HEX(takes(WHOLE).gives(VARCHAR)),
  /** Arguments: binary, 'hex', 'base64' or 'escape'. */
  ENCODE(takes(VARBINARY, VARCHAR).gives(VARCHAR)),
  /** Arguments: text, 'hex', 'base64' or 'escape'. */
  DECODE(takes(VARCHAR, VARCHAR).gives(VARBINARY)),
  /** Arguments: VARBINARY, the name of its encoding. */
  CONVERT_FROM(takes(VARBINARY, VARCHAR).gives(VARCHAR)),
  /** Arguments: text, the name of an encoding; VARBINARY. */
  CONVERT_TO(takes(VARCHAR, VARCHAR).gives(VARBINARY)),
  /** Arguments: text [, one of NFC, NFD, NFKC and NFKD]. */
  NORMALIZE(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  /** The same arguments; whether the text has the form already. */
  IS_NORMALIZED(takes(VARCHAR, VARCHAR).requiring(1).gives(BOOLEAN).hidden()),
  /** The text without diacritical marks, and with ligatures spelled out. */
  UNACCENT(takes(VARCHAR).gives(VARCHAR)),
  /** The text with its Unicode escapes replaced by characters. */
  UNISTR(takes(VARCHAR).gives(VARCHAR)),
  /** Arguments: binary, position from 0. */
  GET_BYTE(takes(VARBINARY, INTEGER).gives(INTEGER)),
  /** Arguments: binary, position from 0; the bits of a byte count from the least significant. */
  GET_BIT(takes(VARBINARY, BIGINT).gives(INTEGER)),
  SET_BYTE(takes(VARBINARY, INTEGER, INTEGER).gives(VARBINARY)),
  SET_BIT(takes(VARBINARY, BIGINT, INTEGER).gives(VARBINARY)),
  /** Arguments: binary, the bytes to remove from both ends. */
  TRIM_BYTES(takes(VARBINARY, VARBINARY).gives(VARBINARY).named("BTRIM").hidden()),
  TRIM_LEADING_BYTES(takes(VARBINARY, VARBINARY).gives(VARBINARY).named("LTRIM").hidden()),
  TRIM_TRAILING_BYTES(takes(VARBINARY, VARBINARY).gives(VARBINARY).named("RTRIM").hidden()),
  QUOTE_LITERAL(takes(VARCHAR).gives(VARCHAR)),
  QUOTE_IDENT(takes(VARCHAR).gives(VARCHAR));

  private final Declaration declaration;

  EncodingFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
