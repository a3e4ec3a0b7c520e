package io.phenixdb.parser.grammar;

import io.phenixdb.parser.text.SqlTokens;
import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The names in a text that had {@code pg_catalog} before them. The grammar knows many functions by
 * keywords, which take no schema, so a comment stands in its place. Immutable.
 */
public final class BuiltInMarks {

  /** The comment. It is as long as the schema with its dot, so that positions do not change. */
  public static final String COMMENT = "/*builtin*/";

  static final BuiltInMarks NONE = new BuiltInMarks(Set.of());

  private record Place(int line, int column) {}

  private final Set<Place> places;

  private BuiltInMarks(Set<Place> places) {
    this.places = places;
  }

  /** The marks of a text. Lines end as they do for the generated parser. */
  static BuiltInMarks in(String sql) {
    if (!sql.contains(COMMENT)) {
      return NONE;
    }
    Set<Place> places = new HashSet<>();
    int line = 1;
    int lineStart = 0;
    int counted = 0;
    for (SqlTokens token = new SqlTokens(sql); token.next(); ) {
      if (sql.startsWith(COMMENT, token.start()) && token.nextSignificant()) {
        for (; counted < token.start(); counted++) {
          char c = sql.charAt(counted);
          if (c == '\n' || (c == '\r' && sql.charAt(counted + 1) != '\n')) {
            line++;
            lineStart = counted + 1;
          }
        }
        places.add(new Place(line, token.start() - lineStart + 1));
      }
    }
    return new BuiltInMarks(places);
  }

  /** Whether the name that begins at a position is marked. */
  boolean has(SqlParserPos position) {
    return !places.isEmpty()
        && places.contains(new Place(position.getLineNum(), position.getColumnNum()));
  }
}
