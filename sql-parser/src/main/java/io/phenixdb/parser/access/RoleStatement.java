package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE|ALTER USER|ROLE name [WITH] option ...}; see {@link RoleOption} and {@link
 * RoleClause}.
 */
public final class RoleStatement extends Statement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says.
   *
   * @param create CREATE rather than ALTER
   * @param user USER rather than ROLE: a new one may log in
   */
  public record Clauses(
      boolean create,
      boolean user,
      boolean ifNotExists,
      SqlIdentifier name,
      Map<RoleClause, SqlNode> values,
      Map<RoleOption, Boolean> options) {
    public Clauses {
      values = Map.copyOf(values);
      options = Map.copyOf(options);
    }
  }

  /** Creates the node. */
  public RoleStatement(SqlParserPos position, Clauses clauses) {
    super(position, (clauses.create ? "CREATE " : "ALTER ") + (clauses.user ? "USER" : "ROLE"));
    this.clauses = clauses;
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    List<@Nullable SqlNode> children = new ArrayList<>(List.of(clauses.name));
    for (RoleClause clause : RoleClause.values()) {
      children.add(clauses.values.get(clause));
    }
    return children;
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, List<@Nullable SqlNode> children) {
    Map<RoleClause, SqlNode> values = new EnumMap<>(RoleClause.class);
    int index = 0;
    for (RoleClause clause : RoleClause.values()) {
      if (children.get(++index) instanceof SqlNode value) {
        values.put(clause, value);
      }
    }
    return new RoleStatement(
        position,
        new Clauses(
            clauses.create,
            clauses.user,
            clauses.ifNotExists,
            (SqlIdentifier) Objects.requireNonNull(children.getFirst()),
            values,
            clauses.options));
  }

  @Override
  protected List<Object> attributes() {
    return List.of(clauses.create, clauses.user, clauses.ifNotExists, clauses.options);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(clauses.ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, clauses.name);
    for (RoleClause clause : RoleClause.values()) {
      if (clauses.values.get(clause) instanceof SqlNodeList roles) {
        writer.keyword(clause.words());
        Texts.commaList(writer, roles);
      } else {
        Texts.clause(writer, clause.words(), clauses.values.get(clause));
      }
    }
    for (RoleOption option : RoleOption.values()) {
      Boolean value = clauses.options.get(option);
      Texts.wordsIf(value != null, writer, (Boolean.TRUE.equals(value) ? "" : "NO") + option);
    }
  }
}
