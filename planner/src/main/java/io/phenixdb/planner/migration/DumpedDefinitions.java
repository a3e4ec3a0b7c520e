package io.phenixdb.planner.migration;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Translates the definitions that a dump of release 0.5.0 creates in the standard dialect. A
 * comment in the statement marks them. Stateless.
 */
public final class DumpedDefinitions {
  /** pg_dump's script has this comment, and the console adds it to the statements of its own. */
  public static final String MARK = "/* phenixdb: standard */";

  /** These have given a column its type before they can be translated. */
  private static final Set<Kind> TYPED =
      Set.of(Kind.INDEX, Kind.PARTITION_KEY, Kind.MATERIALIZED_VIEW, Kind.CONTINUOUS_AGGREGATE);

  private DumpedDefinitions() {}

  /** Whether a statement has the mark outside of strings and names. */
  public static boolean isMarked(String sql) {
    if (sql.contains(MARK)) {
      for (SqlTokens token = new SqlTokens(sql); token.next(); ) {
        if (token.text().equals(MARK)) {
          return true;
        }
      }
    }
    return false;
  }

  /** A marked statement, followed by the translation of the texts that it stores. */
  public static PlannedStatement translating(
      PlannedStatement planned, Function<PlanningContext, DdlScope> scopes) {
    if (!(planned instanceof Command command)
        || !(command instanceof Command.ChangeCatalog
            || command instanceof Command.ChangeAndFill
            || command instanceof Command.CreateTableAs
            || command instanceof Command.Stages
            || command instanceof Command.InSteps)) {
      return planned;
    }
    String tag = StatementTag.of(command);
    return new Command.Stages(
        tag,
        List.of(before ->
            new Command.Stages(
                tag,
                List.of(
                    _ -> command,
                    after ->
                        DdlScope.changed(tag, changes(before.catalog(), scopes.apply(after)))))));
  }

  private static List<CatalogChange> changes(Catalog before, DdlScope scope) {
    Catalog after = scope.catalog();
    List<CatalogChange> changes = new ArrayList<>();
    for (long id : StoredTexts.owners(after)) {
      if (after.dependencies().bindingsOf(id).stream()
          .anyMatch(each -> before.binding(id, each.sql()) == null)) {
        StoredTexts rewriting = new StoredTexts(text -> translated(text, before, scope));
        for (CatalogChange same : StoredTexts.definitions(after, id)) {
          Stream.of(rewriting.in(same)).filter(each -> !each.equals(same)).forEach(changes::add);
        }
      }
    }
    return changes;
  }

  private static String translated(StoredText text, Catalog before, DdlScope scope) {
    Binding binding = scope.catalog().binding(text.ownerId(), text.sql());
    if (binding == null || before.binding(text.ownerId(), text.sql()) != null) {
      return text.sql();
    }
    Translation.Result result =
        new Translation(
                scope.definitions(),
                text,
                binding.marked(List.of(MixedCluster.ONLY)),
                Semantics.STANDARD)
            .result();
    if (!result.doubts().isEmpty()
        || (TYPED.contains(text.kind()) && !result.sql().equals(text.sql()))) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "%s was dumped in the standard dialect of release 0.5.0, and would change its values; open its database or backup with this release and dump it again"
              .formatted(text.title(scope.catalog())));
    }
    return result.sql();
  }
}
