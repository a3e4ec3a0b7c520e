package io.phenixdb.parser.access;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Parses REASSIGN OWNED, DROP OWNED, and OWNER TO for types, collations, servers and publications.
 * Stateless.
 */
public final class OwnerParser {
  private OwnerParser() {}

  /** The statement at a cursor; null for any other, which may leave the cursor moved. */
  public static @Nullable Statement parse(TokenCursor cursor) {
    Statement statement = cursor.sees("ALTER") ? alter(cursor) : owned(cursor);
    if (statement != null) {
      cursor.skip(";");
      if (!cursor.atEnd()) {
        throw cursor.unexpected("the end of the statement");
      }
    }
    return statement;
  }

  private static @Nullable Statement alter(TokenCursor cursor) {
    SqlParserPos start = cursor.place();
    cursor.expect("ALTER");
    String kind = cursor.takeAny("TYPE", "DOMAIN", "COLLATION", "SERVER", "PUBLICATION");
    if (kind == null || !cursor.seesAnyName()) {
      return null;
    }
    SqlParserPos place = cursor.place();
    SqlIdentifier name = new SqlIdentifier(cursor.qualifiedName(), place);
    GrantTarget target = kind.equals("DOMAIN") ? GrantTarget.TYPE : GrantTarget.valueOf(kind);
    return cursor.take("OWNER", "TO")
        ? new AlterOwner(start, target, kind, name, role(cursor))
        : null;
  }

  private static @Nullable Statement owned(TokenCursor cursor) {
    boolean drop = cursor.take("DROP", "OWNED");
    if (!drop && !cursor.take("REASSIGN", "OWNED")) {
      return null;
    }
    SqlParserPos place = cursor.place();
    cursor.expect("BY");
    SqlNodeList roles = new SqlNodeList(place);
    do {
      roles.add(role(cursor));
    } while (cursor.take(","));
    if (drop) {
      return new OwnedStatement(
          place, roles, null, "CASCADE".equals(cursor.takeAny("CASCADE", "RESTRICT")));
    }
    cursor.expect("TO");
    return new OwnedStatement(place, roles, role(cursor), false);
  }

  private static SqlIdentifier role(TokenCursor cursor) {
    SqlParserPos place = cursor.place();
    return new SqlIdentifier(cursor.name(), place);
  }
}
