package io.phenixdb.parser.ddl.alter;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** An action of ALTER TABLE that takes one name and nothing else. */
public final class NamedAction extends SyntaxNode {
  /** What is done, with the words before and behind the name. */
  public enum Kind {
    /** Moves the relation. */
    SET_SCHEMA("SET SCHEMA", ""),
    /** Checks the rows that are older than a constraint. */
    VALIDATE("VALIDATE CONSTRAINT", ""),
    /** Makes a generated column an ordinary one. */
    DROP_EXPRESSION("ALTER COLUMN", "DROP EXPRESSION"),
    /** The same, and nothing for an ordinary column. */
    DROP_EXPRESSION_IF_EXISTS("ALTER COLUMN", "DROP EXPRESSION IF EXISTS"),
    /** Switches a trigger on; all of them for the names {@code user} and {@code all}. */
    ENABLE_TRIGGER("ENABLE TRIGGER", ""),
    /** Lets a trigger run whatever {@code session_replication_role} is. */
    ENABLE_ALWAYS("ENABLE ALWAYS TRIGGER", ""),
    /** Lets it run only while that is {@code replica}. */
    ENABLE_REPLICA("ENABLE REPLICA TRIGGER", ""),
    /** Switches a trigger off; all of them for the names {@code user} and {@code all}. */
    DISABLE_TRIGGER("DISABLE TRIGGER", ""),
    /** Lets a foreign key be checked at the end of each statement. */
    NOT_DEFERRABLE("ALTER CONSTRAINT", "NOT DEFERRABLE"),
    /** Lets SET CONSTRAINTS defer a foreign key. */
    DEFERRABLE("ALTER CONSTRAINT", "DEFERRABLE"),
    /** Lets a foreign key be checked at the commit. */
    DEFERRED("ALTER CONSTRAINT", "DEFERRABLE INITIALLY DEFERRED");

    private final String before;
    private final String behind;

    Kind(String before, String behind) {
      this.before = before;
      this.behind = behind;
    }
  }

  private final Kind kind;

  /** The simple name. */
  public final SqlIdentifier name;

  /** Creates the node. */
  public NamedAction(SqlParserPos position, Kind kind, SqlIdentifier name) {
    super(position, kind.before);
    this.kind = kind;
    this.name = name;
  }

  /** Returns what is done. */
  public Kind action() {
    return kind;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), name);
    Texts.wordsIf(!kind.behind.isEmpty(), writer, kind.behind);
  }
}
