package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.CreateCollation;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Plans CREATE COLLATION . */
public record CollationPlanner(DdlScope scope) {
  private static final Set<String> OPTIONS =
      Set.of("locale", "lc_collate", "lc_ctype", "provider", "deterministic", "version");

  /** Plans CREATE COLLATION. */
  public Command create(CreateCollation statement) {
    QualifiedName name = scope.names().created(statement.name);
    if (scope.catalog().collations().containsKey(name)) {
      String message = "collation \"" + name.name() + "\" already exists";
      if (statement.ifNotExists) {
        return DdlScope.skipped(statement.title(), message);
      }
      throw StatementErrors.at(statement.name, SqlState.DUPLICATE_OBJECT, message);
    }
    Collation model =
        statement.source instanceof SqlNodeList options
            ? of(name, options)
            : scope.names().collation((SqlIdentifier) statement.source);
    return DdlScope.changed(
        statement.title(),
        List.of(
            new CatalogChange.CreateCollation(
                new Collation(name, model.locale(), model.deterministic()))));
  }

  private static Collation of(QualifiedName name, SqlNodeList list) {
    Map<String, String> options = new HashMap<>();
    for (SqlNode node : list) {
      OptionEntry option = (OptionEntry) node;
      if (!OPTIONS.contains(Options.name(option))) {
        throw StatementErrors.at(
            option, SqlState.SYNTAX_ERROR, "a collation has no option " + option.name());
      }
      options.put(Options.name(option), Options.text(option));
    }
    String locale = options.getOrDefault("locale", options.get("lc_collate"));
    if (locale == null) {
      throw StatementErrors.at(
          list, SqlState.INVALID_OBJECT_DEFINITION, "a collation needs the option locale");
    }
    boolean deterministic =
        !Set.of("false", "off", "0")
            .contains(options.getOrDefault("deterministic", "true").toLowerCase(Locale.ROOT));
    return switch (options.getOrDefault("provider", "libc").toLowerCase(Locale.ROOT)) {
      case "icu" -> new Collation(name, locale.isEmpty() ? "und" : locale, deterministic);
      case "libc", "builtin" -> {
        if (!deterministic) {
          throw StatementErrors.unsupported(
              list, "only a collation of the provider icu can be nondeterministic", null);
        }
        Collation known = BuiltInCollations.find(locale);
        if (known == null) {
          throw StatementErrors.at(
              list, SqlState.INVALID_ARGUMENT, "the locale \"" + locale + "\" is not known");
        }
        yield known;
      }
      default ->
          throw StatementErrors.at(
              list,
              SqlState.INVALID_OBJECT_DEFINITION,
              "the provider of a collation is icu, libc or builtin");
    };
  }
}
