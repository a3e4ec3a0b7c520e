package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.enclosed;
import static io.phenixdb.parser.tree.Texts.listClause;
import static io.phenixdb.parser.tree.Texts.parenthesized;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * A constraint of a table or of one column. A column's constraint names that column, so that both
 * read alike; only the place where it was written differs, and {@link ColumnDefinition} keeps that.
 */
public final class TableConstraint extends SyntaxNode {

  /** The kinds of constraints. */
  public enum Kind {
    /** Identifies a row; its columns are not null. */
    PRIMARY_KEY("PRIMARY KEY"),
    /** No two rows agree in the columns. */
    UNIQUE("UNIQUE"),
    /** A condition that no row makes false. */
    CHECK("CHECK"),
    /** The columns name a row of another table. */
    FOREIGN_KEY("FOREIGN KEY"),
    /** No two rows satisfy all of some operators. */
    EXCLUDE("EXCLUDE");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** What happens to referring rows when the row that they refer to goes. */
  public enum ReferentialAction {
    /** The change is refused at the end of the statement (the default). */
    NO_ACTION("NO ACTION"),
    /** The change is refused at once. */
    RESTRICT("RESTRICT"),
    /** Referring rows change or go too. */
    CASCADE("CASCADE"),
    /** Referring columns become null. */
    SET_NULL("SET NULL"),
    /** Referring columns get their defaults. */
    SET_DEFAULT("SET DEFAULT");

    private final String words;

    ReferentialAction(String words) {
      this.words = words;
    }
  }

  /**
   * The target of a foreign key.
   *
   * @param columns the referenced columns, or null for the primary key
   * @param setOnDelete the columns behind SET NULL or SET DEFAULT of ON DELETE; empty for all
   */
  public record Reference(
      SqlIdentifier table,
      @Nullable SqlNodeList columns,
      ReferentialAction onDelete,
      ReferentialAction onUpdate,
      boolean matchFull,
      List<String> setOnDelete)
      implements NodePart {}

  /**
   * When a constraint is checked.
   *
   * @param deferrable whether SET CONSTRAINTS may put it off until the commit
   * @param deferred whether it is put off unless SET CONSTRAINTS says otherwise
   * @param notValid whether the rows that exist are not checked
   * @param noInherit whether the tables that inherit its table do not get it
   */
  public record Timing(boolean deferrable, boolean deferred, boolean notValid, boolean noInherit) {
    /** At the end of each statement, and for all rows. */
    public static final Timing USUAL = new Timing(false, false, false, false);
  }

  private final Kind kind;

  /** The constraint's name, or null. */
  public final @Nullable SqlIdentifier name;

  /** The constrained columns as simple names, or the elements of EXCLUDE; empty for CHECK. */
  public final SqlNodeList columns;

  /** The condition of CHECK or EXCLUDE, else null. */
  public final @Nullable SqlNode condition;

  /** The target of FOREIGN KEY, else null. */
  public final @Nullable Reference reference;

  /** When it is checked. */
  public final Timing timing;

  /** The period of a key WITHOUT OVERLAPS, else null. */
  public final @Nullable SqlIdentifier period;

  /** The rarer clauses of a key. */
  public final KeyOptions options;

  private TableConstraint(
      SqlParserPos position,
      Kind kind,
      @Nullable SqlIdentifier name,
      SqlNodeList columns,
      @Nullable SqlNode condition,
      @Nullable Reference reference,
      Timing timing,
      @Nullable SqlIdentifier period,
      KeyOptions options) {
    super(position, kind.words);
    this.kind = kind;
    this.name = name;
    this.columns = columns;
    this.condition = condition;
    this.reference = reference;
    this.timing = timing;
    this.period = period;
    this.options = options;
  }

  /** Creates PRIMARY KEY or UNIQUE over columns. */
  public static TableConstraint key(
      SqlParserPos position, Kind kind, @Nullable SqlIdentifier name, SqlNodeList columns) {
    return key(position, kind, name, columns, null);
  }

  /**
   * Creates PRIMARY KEY or UNIQUE over columns.
   *
   * @param period in which rows that agree in the columns do not overlap, or null
   */
  public static TableConstraint key(
      SqlParserPos position,
      Kind kind,
      @Nullable SqlIdentifier name,
      SqlNodeList columns,
      @Nullable SqlIdentifier period) {
    return new TableConstraint(
        position, kind, name, columns, null, null, Timing.USUAL, period, KeyOptions.NONE);
  }

  /** Creates CHECK. */
  public static TableConstraint check(
      SqlParserPos position, @Nullable SqlIdentifier name, SqlNode condition) {
    return new TableConstraint(
        position,
        Kind.CHECK,
        name,
        SqlNodeList.EMPTY,
        condition,
        null,
        Timing.USUAL,
        null,
        KeyOptions.NONE);
  }

  /** Creates FOREIGN KEY. */
  public static TableConstraint foreignKey(
      SqlParserPos position,
      @Nullable SqlIdentifier name,
      SqlNodeList columns,
      Reference reference) {
    return new TableConstraint(
        position,
        Kind.FOREIGN_KEY,
        name,
        columns,
        null,
        reference,
        Timing.USUAL,
        null,
        KeyOptions.NONE);
  }

  /** Returns the constraint with another timing. */
  public TableConstraint with(Timing other) {
    return new TableConstraint(
        getParserPosition(), kind, name, columns, condition, reference, other, period, options);
  }

  /** Returns the key with other options. */
  public TableConstraint with(KeyOptions other) {
    return new TableConstraint(
        getParserPosition(), kind, name, columns, condition, reference, timing, period, other);
  }

  /**
   * Creates EXCLUDE over {@link IndexColumn}s, for all rows or for those that satisfy a condition.
   */
  public static TableConstraint exclusion(
      SqlParserPos position,
      @Nullable SqlIdentifier name,
      SqlNodeList elements,
      @Nullable SqlNode condition,
      KeyOptions options) {
    return new TableConstraint(
        position, Kind.EXCLUDE, name, elements, condition, null, Timing.USUAL, null, options);
  }

  /** Whether another constraint is a primary or unique key with the same columns and clauses. */
  public boolean isSameKey(TableConstraint other) {
    return (other.kind == Kind.PRIMARY_KEY || other.kind == Kind.UNIQUE)
        && columns.equalsDeep(other.columns, Litmus.IGNORE)
        && SqlNode.equalDeep(period, other.period, Litmus.IGNORE)
        && timing.equals(other.timing)
        && options.equals(other.options);
  }

  /** Returns the kind of constraint. */
  public Kind constraintKind() {
    return kind;
  }

  @Override
  protected void write(SqlWriter writer) {
    clause(writer, "CONSTRAINT", name);
    writer.keyword(kind.words);
    Texts.wordsIf(options.nullsNotDistinct(), writer, "NULLS NOT DISTINCT");
    if (options.index() != null) {
      clause(writer, "USING INDEX", new SqlIdentifier(options.index(), getParserPosition()));
    } else if (kind == Kind.EXCLUDE) {
      writeExclusion(writer);
    } else if (kind == Kind.CHECK) {
      enclosed(writer, Objects.requireNonNull(condition));
    } else if (period != null) {
      SqlWriter.Frame frame = writer.startList("(", ")");
      Texts.separated(writer, columns);
      writer.sep(",");
      Texts.write(writer, period);
      writer.keyword("WITHOUT OVERLAPS");
      writer.endList(frame);
    } else {
      parenthesized(writer, columns);
    }
    if (reference != null) {
      writeReference(writer, reference);
    }
    writeTiming(writer);
  }

  private void writeExclusion(SqlWriter writer) {
    if (options.method() != null) {
      clause(writer, "USING", new SqlIdentifier(options.method(), getParserPosition()));
    }
    SqlWriter.Frame frame = writer.startList("(", ")");
    for (int i = 0; i < columns.size(); i++) {
      writer.sep(",");
      Texts.write(writer, columns.get(i));
      writer.keyword("WITH " + options.operators().get(i));
    }
    writer.endList(frame);
    if (condition != null) {
      writer.keyword("WHERE");
      enclosed(writer, condition);
    }
  }

  private void writeTiming(SqlWriter writer) {
    Texts.wordsIf(
        timing.deferrable(),
        writer,
        timing.deferred() ? "DEFERRABLE INITIALLY DEFERRED" : "DEFERRABLE");
    Texts.wordsIf(timing.noInherit(), writer, "NO INHERIT");
    Texts.wordsIf(timing.notValid(), writer, "NOT VALID");
  }

  /** Writes the form that stands behind a column's type. */
  void writeForColumn(SqlWriter writer) {
    clause(writer, "CONSTRAINT", name);
    if (reference != null) {
      writeReference(writer, reference);
    } else {
      writer.keyword(kind.words);
      Texts.wordsIf(options.nullsNotDistinct(), writer, "NULLS NOT DISTINCT");
      if (condition != null) {
        enclosed(writer, condition);
      }
    }
    writeTiming(writer);
  }

  private static void writeReference(SqlWriter writer, Reference reference) {
    clause(writer, "REFERENCES", reference.table());
    listClause(writer, "", reference.columns());
    Texts.wordsIf(reference.matchFull(), writer, "MATCH FULL");
    if (reference.onDelete() != ReferentialAction.NO_ACTION) {
      writer.keyword("ON DELETE " + reference.onDelete().words);
      if (!reference.setOnDelete().isEmpty()) {
        listClause(
            writer,
            "",
            reference.setOnDelete().stream()
                .map(name -> new SqlIdentifier(name, SqlParserPos.ZERO))
                .collect(SqlNode.toList()));
      }
    }
    if (reference.onUpdate() != ReferentialAction.NO_ACTION) {
      writer.keyword("ON UPDATE " + reference.onUpdate().words);
    }
  }
}
