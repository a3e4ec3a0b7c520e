package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.statement.ExtensionStatement;
import io.phenixdb.planner.catalog.system.ExtensionComments;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.InstalledExtension;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Plans the statements about extensions. These are built in, so a statement only changes whether
 * catalogs and dumps list them, and it never fails.
 */
public record ExtensionPlanner(DdlScope scope) {
  /** Plans CREATE, DROP or COMMENT ON. */
  public Command plan(ExtensionStatement statement) {
    String name = statement.names.getFirst();
    if (!new AccessCheck(scope.context()).mayCreateSchemas()) {
      return DdlScope.skipped(statement.title(), name + " is built in");
    }
    Map<String, InstalledExtension> installed = scope.catalog().extensions();
    List<CatalogChange> changes =
        switch (statement.action) {
          case CREATE -> installed.containsKey(name) ? List.of() : put(name, null);
          case COMMENT_ON ->
              put(
                  name,
                  statement.comment.equals(ExtensionComments.of(name)) ? null : statement.comment);
          case DROP ->
              statement.names.stream()
                  .filter(installed::containsKey)
                  .<CatalogChange>map(CatalogChange.DropExtension::new)
                  .toList();
        };
    return changes.isEmpty()
        ? DdlScope.skipped(
            statement.title(),
            "extension \"%s\" %s"
                .formatted(name, installed.containsKey(name) ? "already exists" : "does not exist"))
        : DdlScope.changed(statement.title(), changes);
  }

  private static List<CatalogChange> put(String name, @Nullable String comment) {
    return List.of(new CatalogChange.PutExtension(new InstalledExtension(name, comment)));
  }
}
