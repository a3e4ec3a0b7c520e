package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.statement.DatabaseStatement;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE DATABASE and DROP DATABASE. Stateless. */
public final class DatabasePlanner {
  private static final int MAX_NAME_BYTES = 63;

  /** The locales whose order of texts is that of every database: by code points. */
  private static final Set<String> OWN_LOCALES = Set.of("c", "posix", "c.utf-8", "c.utf8");

  private DatabasePlanner() {}

  /** Plans either statement. */
  public static Command plan(DatabaseStatement statement, DdlScope scope) {
    String name = CatalogNames.last(statement.name);
    return statement.creates() ? create(statement, name, scope) : drop(statement, name);
  }

  private static Command create(DatabaseStatement statement, String name, DdlScope scope) {
    if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw StatementErrors.at(
          statement.name,
          SqlState.INVALID_NAME,
          "the name of a database has at most " + MAX_NAME_BYTES + " bytes");
    }
    String template = null;
    AccessControl access = scope.catalog().access();
    String owner = access.isSuperuser(scope.context().user()) ? null : scope.context().user();
    for (SqlNode node : statement.options) {
      OptionEntry option = (OptionEntry) node;
      String value = Options.text(option);
      String folded = value.toLowerCase(Locale.ROOT);
      switch (Options.name(option)) {
        case "template" ->
            template = value.equals("template0") || value.equals("template1") ? null : value;
        case "owner" -> owner = owner(option, value, scope);
        case "encoding" ->
            require(
                option,
                PostgresEncoding.named(value) == PostgresEncoding.UTF8,
                "every database is encoded in UTF8");
        case "locale", "lc_collate", "icu_locale" ->
            require(
                option,
                OWN_LOCALES.contains(folded),
                "a database orders texts by their code points, as the locale C does");
        case "connection" ->
            require(
                option,
                value.equals("-1"),
                "the server's limit of connections holds for all databases together");
        case "allow_connections" ->
            require(option, folded.equals("true"), "every database allows connections");
        case "lc_ctype", "locale_provider", "tablespace", "strategy", "is_template" -> {}
        default -> throw unknown(option);
      }
    }
    return new Command.CreateDatabase(name, template, owner, statement.conditional);
  }

  /** The role that owns a new database; null for the bootstrap superuser. */
  private static @Nullable String owner(SqlNode place, String role, DdlScope scope) {
    String owner =
        new RoleNames(scope).ownerOrNobody(new SqlIdentifier(role, place.getParserPosition()));
    return owner.equals(AccessControl.NO_USER) ? null : owner;
  }

  private static Command drop(DatabaseStatement statement, String name) {
    for (SqlNode option : statement.options) {
      if (!Options.name((OptionEntry) option).equals("force")) {
        throw unknown((OptionEntry) option);
      }
    }
    return new Command.DropDatabase(name, statement.conditional, !statement.options.isEmpty());
  }

  private static void require(SqlNode place, boolean holds, String rule) {
    if (!holds) {
      throw StatementErrors.unsupported(place, rule, "leave the option out");
    }
  }

  private static RuntimeException unknown(OptionEntry option) {
    return StatementErrors.at(
        option, SqlState.SYNTAX_ERROR, "a database has no option " + Options.name(option));
  }
}
