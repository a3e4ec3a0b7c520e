package io.phenixdb.planner.statement.ddl.access;

import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.text;

import io.phenixdb.parser.access.CreateToken;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.EnumSet;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Plans CREATE TOKEN. Stateless. */
public final class TokenPlanner {
  private static final String DEFAULT_LIFETIME = "1 hour";

  private TokenPlanner() {}

  /** Resolves the names of the statement; its values are computed when it runs. */
  public static Command plan(CreateToken statement, DdlScope scope) {
    CreateToken.Clauses clauses = statement.clauses;
    SqlNode lifetime = Objects.requireNonNullElse(clauses.lifetime(), text(DEFAULT_LIFETIME));
    SqlNodeList values =
        SqlNodeList.of(
            cast(lifetime, DataType.INTERVAL_MICROS),
            cast(Objects.requireNonNullElse(clauses.rate(), number(0)), DataType.INTEGER));
    clauses.values().forEach(value -> values.add(cast(value, DataType.VARCHAR)));
    return new Command.CreateToken(
        clauses.name() instanceof SqlIdentifier name ? CatalogNames.last(name) : null,
        clauses.role() instanceof SqlIdentifier role ? CatalogNames.last(role) : null,
        clauses.tables().stream().map(name -> relation((SqlIdentifier) name, scope)).toList(),
        clauses.actions().stream().map(name -> action((SqlIdentifier) name)).toList(),
        clauses.settings().stream().map(name -> CatalogNames.text((SqlIdentifier) name)).toList(),
        scope.queries().query(Selects.of(values, null, null)));
  }

  private static QualifiedName relation(SqlIdentifier name, DdlScope scope) {
    CatalogNames names = new CatalogNames(scope.context());
    if (names.find(name, scope.catalog()::view) instanceof ViewDefinition view) {
      return view.name();
    }
    return names.find(name, scope.catalog()::sequence) instanceof SequenceDefinition sequence
        ? sequence.name()
        : names.table(name).name();
  }

  private static Privilege action(SqlIdentifier name) {
    return EnumSet.range(Privilege.SELECT, Privilege.TRUNCATE).stream()
        .filter(action -> action.name().equalsIgnoreCase(CatalogNames.last(name)))
        .findAny()
        .orElseThrow(() ->
            StatementErrors.at(
                name,
                SqlState.SYNTAX_ERROR,
                "\"" + CatalogNames.last(name) + "\" is not an action of a token",
                "the actions are SELECT, INSERT, UPDATE, DELETE and TRUNCATE"));
  }
}
