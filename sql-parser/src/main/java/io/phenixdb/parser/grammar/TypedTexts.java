package io.phenixdb.parser.grammar;

import io.phenixdb.parser.expression.MomentTexts;
import java.util.Locale;
import org.apache.calcite.sql.parser.SqlParserUtil;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * Finds texts with the name of a type before them, such as {@code varchar(3) '...'} and {@code
 * TIMESTAMP(3) WITH TIME ZONE '...'}, among the tokens that a parser has not read yet.
 */
final class TypedTexts implements GeneratedParserConstants {
  private final Lookahead parser;
  private int next = 1;

  private TypedTexts(Lookahead parser) {
    this.parser = parser;
  }

  /** Whether one comes next. */
  static boolean follow(Lookahead parser) {
    return new TypedTexts(parser).follow();
  }

  private boolean follow() {
    switch (kind()) {
      case DATE, TIME, TIMESTAMP -> {
        SqlTypeName type =
            kind() == DATE
                ? SqlTypeName.DATE
                : kind() == TIME ? SqlTypeName.TIME : SqlTypeName.TIMESTAMP;
        next++;
        if (kind() == QUOTED_STRING) {
          // A plain text is a literal of Calcite's own.
          return !MomentTexts.isPlain(SqlParserUtil.parseString(parser.getToken(next).image), type);
        }
        skipDigits();
        skipZone();
      }
      case INTERVAL -> {
        next++;
        if (kind() != LPAREN) {
          return false;
        }
        skipDigits();
      }
      case QUOTED_IDENTIFIER -> {
        return false;
      }
      default -> {
        if (!isType(parser.getToken(next++).image)) {
          return false;
        }
        if (kind() == VARYING || kind() == PRECISION) {
          next++;
        }
        skipDigits();
      }
    }
    return kind() == QUOTED_STRING;
  }

  private int kind() {
    return parser.getToken(next).kind;
  }

  /** {@code (3)} or {@code (10, 2)}. */
  private void skipDigits() {
    int start = next;
    if (kind() != LPAREN) {
      return;
    }
    do {
      next++;
      if (kind() != UNSIGNED_INTEGER_LITERAL) {
        next = start;
        return;
      }
      next++;
    } while (kind() == COMMA);
    next = kind() == RPAREN ? next + 1 : start;
  }

  /** {@code WITH [LOCAL] TIME ZONE} or {@code WITHOUT TIME ZONE}. */
  private void skipZone() {
    if (kind() == WITH || kind() == WITHOUT) {
      next++;
      next += kind() == LOCAL ? 1 : 0;
      next += kind() == TIME ? 1 : 0;
      next += kind() == ZONE ? 1 : 0;
    }
  }

  /** VECTOR has literals of its own. */
  private static boolean isType(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "json", "jsonb", "uuid", "timestamptz", "timetz", "datetime" -> true;
      case "name",
          "ltree",
          "inet",
          "cidr",
          "bpchar",
          "text",
          "string",
          "varchar",
          "char",
          "character",
          "bytea" ->
          true;
      case "bool", "boolean", "int2", "int4", "int8", "smallint", "int", "integer", "bigint" ->
          true;
      case "xml", "money", "point", "line", "lseg", "box", "path", "polygon", "circle" -> true;
      case "float4", "float8", "real", "double", "float", "numeric", "decimal", "dec" -> true;
      default -> false;
    };
  }
}
