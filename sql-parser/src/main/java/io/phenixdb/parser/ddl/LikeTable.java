package io.phenixdb.parser.ddl;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code LIKE table [{INCLUDING | EXCLUDING} part] ...} among the elements of CREATE TABLE: the
 * columns of another table.
 */
public final class LikeTable extends SyntaxNode {

  /** What may be taken over besides names, types and NOT NULL. */
  public enum Part {
    COMMENTS,
    CONSTRAINTS,
    DEFAULTS,
    GENERATED,
    IDENTITY,
    INDEXES;

    /**
     * Adds or removes the part of a name, or all parts.
     *
     * @throws ParseError 42601 for an unknown name
     */
    public static void choose(
        Set<Part> parts, boolean including, String word, SqlParserPos position) {
      Set<Part> named =
          switch (word.toUpperCase(Locale.ROOT)) {
            case "ALL" -> EnumSet.allOf(Part.class);
            case "COMMENTS" -> EnumSet.of(COMMENTS);
            case "CONSTRAINTS" -> EnumSet.of(CONSTRAINTS);
            case "DEFAULTS" -> EnumSet.of(DEFAULTS);
            case "GENERATED" -> EnumSet.of(GENERATED);
            case "IDENTITY" -> EnumSet.of(IDENTITY);
            case "INDEXES" -> EnumSet.of(INDEXES);
            case "COMPRESSION", "STATISTICS", "STORAGE" -> EnumSet.noneOf(Part.class);
            default ->
                throw ParseError.syntax(
                    position,
                    word + " is nothing that LIKE can take over",
                    "write ALL, COMMENTS, CONSTRAINTS, DEFAULTS, GENERATED, IDENTITY or INDEXES");
          };
      if (including) {
        parts.addAll(named);
      } else {
        parts.removeAll(named);
      }
    }
  }

  /** The table whose columns are taken over. */
  public final SqlIdentifier table;

  private final Set<Part> parts;

  /** Creates the node. */
  public LikeTable(SqlParserPos position, SqlIdentifier table, Set<Part> parts) {
    super(position, "LIKE");
    this.table = table;
    this.parts = Set.copyOf(parts);
  }

  /** Returns whether a part is taken over too. */
  public boolean includes(Part part) {
    return parts.contains(part);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.write(writer, table);
    for (Part part : Part.values()) {
      Texts.wordsIf(parts.contains(part), writer, "INCLUDING " + part);
    }
  }
}
