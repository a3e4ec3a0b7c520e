package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;

/** A value that the engine gets in one of many spellings, and PostgreSQL always with a cast. */
record Constant(String type, String text) {
  /** Which spellings a place allows. */
  enum Place {
    /** In a definition, or in an expression that is repeated and must stay the same. */
    FIXED,
    STATEMENT
  }

  String plain() {
    return "CAST('" + text + "' AS " + type + ")";
  }

  /** A spelling that has the type by itself. */
  String typed(Draw draw, Place place) {
    return switch (draw.number(0, place == Place.FIXED ? 2 : 3)) {
      case 0 -> plain();
      case 1 -> "'" + text + "'::" + type;
      case 2 -> type.equals("text") ? "('" + text + "' || '')" : "('" + text + "')::" + type;
      default -> "CAST(" + Client.parameter(text) + " AS " + type + ")";
    };
  }

  /** Any spelling, for a place that decides the type. */
  String any(Draw draw, Place place) {
    if (draw.chance(55)) {
      return typed(draw, place);
    } else if (place == Place.STATEMENT && draw.chance(30)) {
      return Client.parameter(text);
    }
    return type.matches("smallint|integer|bigint") ? text : "'" + text + "'";
  }
}
