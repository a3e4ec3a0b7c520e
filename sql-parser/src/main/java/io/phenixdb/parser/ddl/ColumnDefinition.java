package io.phenixdb.parser.ddl;

import static io.phenixdb.parser.tree.Texts.clause;
import static io.phenixdb.parser.tree.Texts.wordsIf;

import io.phenixdb.parser.expression.CollateOperator;
import io.phenixdb.parser.time.RowTime;
import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A column of CREATE TABLE or ALTER TABLE ADD COLUMN. */
public final class ColumnDefinition extends SyntaxNode {

  /**
   * What may follow a column's type.
   *
   * @param notNull whether NOT NULL was written; a primary key implies it too
   * @param defaultValue the expression of DEFAULT
   * @param identity GENERATED ... AS IDENTITY
   * @param generation the expression of GENERATED ALWAYS AS (...) STORED
   * @param constraints PRIMARY KEY, UNIQUE, CHECK and REFERENCES as {@link TableConstraint}s over
   *     this column
   * @param collation the name behind COLLATE
   */
  public record Properties(
      boolean notNull,
      @Nullable SqlNode defaultValue,
      @Nullable IdentityColumn identity,
      @Nullable SqlNode generation,
      SqlNodeList constraints,
      @Nullable SqlIdentifier collation)
      implements NodePart {

    /** No property. */
    public static final Properties NONE =
        new Properties(false, null, null, null, SqlNodeList.EMPTY, null);

    /** Returns these properties with NOT NULL. */
    public Properties withNotNull() {
      return new Properties(true, defaultValue, identity, generation, constraints, collation);
    }

    /** Returns these properties with a default. */
    public Properties withDefault(SqlNode value) {
      // A COLLATE behind the default is that of the column.
      SqlIdentifier own = CollateOperator.nameOf(value);
      return own == null
          ? new Properties(notNull, value, identity, generation, constraints, collation)
          : withCollation(own).withDefault(((SqlCall) value).operand(0));
    }

    /** Returns these properties with a collation. */
    public Properties withCollation(SqlIdentifier name) {
      return new Properties(notNull, defaultValue, identity, generation, constraints, name);
    }

    /** Returns these properties with an identity. */
    public Properties withIdentity(IdentityColumn value) {
      return new Properties(notNull, defaultValue, value, generation, constraints, collation);
    }

    /** Returns these properties with a generation expression. */
    public Properties withGeneration(SqlNode value) {
      return new Properties(notNull, defaultValue, identity, value, constraints, collation);
    }

    /** Returns these properties with one more constraint. */
    public Properties withConstraint(TableConstraint constraint) {
      List<SqlNode> all = new ArrayList<>(constraints);
      all.add(constraint);
      return new Properties(
          notNull,
          defaultValue,
          identity,
          generation,
          new SqlNodeList(all, SqlParserPos.sum(all)),
          collation);
    }
  }

  /** The simple name. */
  public final SqlIdentifier name;

  /** The type as written. */
  public final SqlDataTypeSpec type;

  /** What follows the type. */
  public final Properties properties;

  /** Creates a column; the nullability of {@code type} is left open. */
  public ColumnDefinition(
      SqlParserPos position, SqlIdentifier name, SqlDataTypeSpec type, Properties properties) {
    super(position, "COLUMN");
    this.name = name;
    this.type = type;
    this.properties = properties;
  }

  /** Returns the column without its keys, checks and foreign keys. */
  public ColumnDefinition withoutConstraints() {
    return new ColumnDefinition(
        getParserPosition(),
        name,
        type,
        new Properties(
            properties.notNull(),
            properties.defaultValue(),
            properties.identity(),
            properties.generation(),
            SqlNodeList.EMPTY,
            properties.collation()));
  }

  /** Returns the constraints written behind this column. */
  public List<TableConstraint> constraints() {
    return properties.constraints().stream().map(TableConstraint.class::cast).toList();
  }

  /** Returns the time of GENERATED ALWAYS AS ROW START or ROW END; null for other columns. */
  public @Nullable RowTime rowTime() {
    return properties.generation() instanceof SqlLiteral literal
            && literal.getValue() instanceof RowTime time
        ? time
        : null;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.write(writer, name);
    IdentityColumn identity = properties.identity();
    if (identity != null && identity.serial()) {
      writer.keyword(SerialTypes.name(type));
    } else {
      Texts.write(writer, type);
    }
    clause(writer, "COLLATE", properties.collation());
    if (identity != null && !identity.serial()) {
      identity.write(writer);
    }
    SqlNode generation = properties.generation();
    RowTime rowTime = rowTime();
    if (rowTime != null) {
      writer.keyword("GENERATED ALWAYS AS " + rowTime);
    } else if (generation != null) {
      writer.keyword("GENERATED ALWAYS AS");
      Texts.enclosed(writer, generation);
      writer.keyword("STORED");
    }
    clause(writer, "DEFAULT", properties.defaultValue());
    wordsIf(properties.notNull(), writer, "NOT NULL");
    for (TableConstraint constraint : constraints()) {
      constraint.writeForColumn(writer);
    }
  }
}
