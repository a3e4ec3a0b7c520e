package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.NodePart;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code GRANT privilege, ... ON object, ... TO role, ... [WITH GRANT OPTION]}, {@code GRANT role,
 * ... TO role, ... [WITH ADMIN OPTION]}, and REVOKE of both.
 */
public final class GrantStatement extends Statement {
  /** What the statement says. */
  public final Clauses clauses;

  /**
   * What the statement says.
   *
   * @param option WITH GRANT OPTION; in REVOKE that this option alone is taken away
   * @param memberOptions those that are named for a membership. If REVOKE names one, the membership
   *     remains.
   * @param target null when roles are granted
   * @param items privileges in lower case, or roles
   * @param objects empty when roles are granted, and for default privileges
   * @param roles who gains or loses them
   * @param cascade whether what they have granted on goes with it
   */
  public record Clauses(
      boolean revoke,
      boolean option,
      Map<MemberOption, Boolean> memberOptions,
      @Nullable GrantTarget target,
      SqlNodeList items,
      SqlNodeList objects,
      SqlNodeList roles,
      boolean cascade)
      implements NodePart {
    public Clauses {
      memberOptions = Map.copyOf(memberOptions);
    }
  }

  /** Creates the node. */
  public GrantStatement(SqlParserPos position, Clauses clauses) {
    super(position, clauses.revoke ? "REVOKE" : "GRANT");
    this.clauses = clauses;
  }

  @Override
  protected void write(SqlWriter writer) {
    String option =
        clauses.target != null
            ? "GRANT OPTION"
            : new TreeMap<>(clauses.memberOptions)
                .entrySet().stream()
                    .map(each ->
                        each.getKey() + (each.getValue() || clauses.revoke ? " OPTION" : " FALSE"))
                    .collect(Collectors.joining(", "));
    boolean hasOption = clauses.option || !clauses.memberOptions.isEmpty();
    writer.keyword(title());
    Texts.wordsIf(clauses.revoke && hasOption, writer, option + " FOR");
    Texts.commaList(writer, clauses.items);
    if (clauses.target != null) {
      writer.keyword(
          "ON " + (clauses.objects.isEmpty() ? clauses.target.plural() : clauses.target.words()));
      Texts.commaList(writer, clauses.objects);
    }
    writer.keyword(clauses.revoke ? "FROM" : "TO");
    Texts.commaList(writer, clauses.roles);
    Texts.wordsIf(!clauses.revoke && hasOption, writer, "WITH " + option);
    Texts.wordsIf(clauses.cascade, writer, "CASCADE");
  }
}
