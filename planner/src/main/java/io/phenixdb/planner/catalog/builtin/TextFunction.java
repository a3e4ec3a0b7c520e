package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_INTERVAL;
import static io.phenixdb.planner.catalog.builtin.Parameters.MOMENT;
import static io.phenixdb.planner.catalog.builtin.Parameters.NUMBER;
import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.TIME;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/** Functions of text and binary; positions and lengths of text are counted in code points. */
public enum TextFunction implements ScalarFunction {
  CONCAT(
      takes(VARCHAR, VARCHAR)
          .gives(VARCHAR)
          .or(takes(VARBINARY, VARBINARY).gives(VARBINARY))
          .named("||")
          .hidden()),
  /** NULL arguments are skipped. Arguments: separator, values. */
  CONCAT_WS(takes(VARCHAR, ANY).repeating().gives(VARCHAR).seesNulls()),
  /** Texts one after another, NULLs left out. */
  CONCAT_TEXTS(takes(ANY).repeating().gives(VARCHAR).neverNull().seesNulls().named("CONCAT")),
  UPPER(takes(VARCHAR).gives(VARCHAR)),
  LOWER(takes(VARCHAR).gives(VARCHAR)),
  INITCAP(takes(VARCHAR).gives(VARCHAR)),
  CHAR_LENGTH(
      takes(VARCHAR)
          .gives(INTEGER)
          .or(takes(VARBINARY).gives(INTEGER))
          .named("CHAR_LENGTH", "CHARACTER_LENGTH", "LENGTH")),
  OCTET_LENGTH(takes(VARCHAR).gives(INTEGER).or(takes(VARBINARY).gives(INTEGER))),
  /** Arguments: text, start (from 1) [, length]; binary too. */
  SUBSTRING(
      takes(VARCHAR, WHOLE, WHOLE)
          .requiring(2)
          .gives(VARCHAR)
          .or(takes(VARBINARY, WHOLE, WHOLE).requiring(2).gives(VARBINARY))
          .named("SUBSTRING", "SUBSTR")),
  /** Arguments: text, characters. Removes any of the characters. */
  TRIM_BOTH(
      takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR).named("BTRIM").written("TRIM", "BTRIM")),
  TRIM_LEADING(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR).named("LTRIM")),
  TRIM_TRAILING(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR).named("RTRIM")),
  /** Arguments: needle, text [, start]; from 1, 0 when absent. */
  POSITION(
      takes(VARCHAR, VARCHAR, INTEGER)
          .requiring(2)
          .gives(INTEGER)
          .or(takes(VARBINARY, VARBINARY, INTEGER).requiring(2).gives(INTEGER))
          .written("POSITION", "STRPOS")),
  REPLACE(takes(VARCHAR, VARCHAR, VARCHAR).gives(VARCHAR)),
  /** Arguments: text, from characters, to characters. */
  TRANSLATE(
      takes(VARCHAR, VARCHAR, VARCHAR)
          .gives(VARCHAR)
          .named("TRANSLATE", "TRANSLATE3")
          .written("TRANSLATE")),
  LEFT(takes(VARCHAR, INTEGER).gives(VARCHAR).or(takes(VARBINARY, INTEGER).gives(VARBINARY))),
  RIGHT(takes(VARCHAR, INTEGER).gives(VARCHAR).or(takes(VARBINARY, INTEGER).gives(VARBINARY))),
  REPEAT(takes(VARCHAR, INTEGER).gives(VARCHAR)),
  REVERSE(takes(VARCHAR).gives(VARCHAR)),
  LPAD(takes(VARCHAR, INTEGER, VARCHAR).requiring(2).gives(VARCHAR)),
  RPAD(takes(VARCHAR, INTEGER, VARCHAR).requiring(2).gives(VARCHAR)),
  ASCII(takes(VARCHAR).gives(INTEGER)),
  CHR(takes(INTEGER).gives(VARCHAR)),
  /** Arguments: text, replacement, start, length. */
  OVERLAY(
      takes(VARCHAR, VARCHAR, INTEGER, INTEGER)
          .requiring(3)
          .gives(VARCHAR)
          .or(takes(VARBINARY, VARBINARY, INTEGER, INTEGER).requiring(3).gives(VARBINARY))),
  /** Arguments: text, delimiter, field (from 1). */
  SPLIT_PART(takes(VARCHAR, VARCHAR, INTEGER).gives(VARCHAR)),
  STARTS_WITH(takes(VARCHAR, VARCHAR).gives(BOOLEAN)),
  ENDS_WITH(takes(VARCHAR, VARCHAR).gives(BOOLEAN)),
  /** How many characters to insert, delete or replace to make the one text of the other. */
  LEVENSHTEIN(takes(VARCHAR, VARCHAR).gives(INTEGER)),
  /** Arguments: number, date or time; format of PostgreSQL. */
  TO_CHAR(
      takes(MOMENT, VARCHAR)
          .gives(VARCHAR)
          .or(takes(TIME, VARCHAR).gives(VARCHAR))
          .or(takes(ANY_INTERVAL, VARCHAR).gives(VARCHAR))
          .or(takes(NUMBER, VARCHAR).gives(VARCHAR))
          .nullable()),
  /** Arguments: text, format of PostgreSQL. */
  TO_NUMBER(takes(VARCHAR, VARCHAR).gives(DataType.NUMERIC).nullable()),
  /** Arguments: format with places such as %s, %2$I and %-5L, values. */
  FORMAT(takes(VARCHAR, ANY).repeating().gives(VARCHAR).nullable().seesNulls()),
  /** Arguments: a format, an array of the texts of its values. */
  FORMAT_ELEMENTS(Declaration.operator().nullable().seesNulls()),
  /** Arguments: a text, the length to which blanks are added; a longer one stays as it is. */
  BLANK_PADDED(operator());

  private final Declaration declaration;

  TextFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
