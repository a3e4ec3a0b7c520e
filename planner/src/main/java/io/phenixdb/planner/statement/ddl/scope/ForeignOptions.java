package io.phenixdb.planner.statement.ddl.scope;

import static java.util.stream.Collectors.joining;

import io.phenixdb.parser.foreign.OptionChange;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Applies the OPTIONS clauses of statements about foreign objects. Its errors never show a value.
 */
public final class ForeignOptions {
  private ForeignOptions() {}

  /**
   * The options of an object after some changes.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22023 for an unknown option or a wrong
   *     value, 42710 for one that is added twice, 42704 for one that is changed and does not exist
   */
  public static Map<String, String> changed(
      Map<String, String> before,
      List<OptionChange> changes,
      ForeignOption.Owner owner,
      SqlNode place) {
    Map<String, String> options = new TreeMap<>(before);
    for (OptionChange change : changes) {
      ForeignOption option = option(change.name(), owner, place);
      boolean adds = change.action() == OptionChange.Action.ADD;
      if (adds && options.containsKey(change.name())) {
        throw StatementErrors.at(
            place,
            SqlState.DUPLICATE_OBJECT,
            "option " + change.name() + " is provided more than once",
            "write SET before its name to change it");
      } else if (!adds && !options.containsKey(change.name())) {
        throw StatementErrors.at(
            place,
            SqlState.UNDEFINED_OBJECT,
            "option " + change.name() + " is not set",
            "write ADD before its name to set it");
      }
      String value = change.value();
      if (value == null) {
        options.remove(change.name());
      } else if (option.objection(value) instanceof String wanted) {
        throw StatementErrors.at(
            place, SqlState.INVALID_ARGUMENT, "option " + change.name() + " must be " + wanted);
      } else {
        options.put(change.name(), value);
      }
    }
    return options;
  }

  private static ForeignOption option(String name, ForeignOption.Owner owner, SqlNode place) {
    List<ForeignOption> known = ForeignOption.of(owner);
    return known.stream()
        .filter(option -> option.text().equals(name))
        .findAny()
        .orElseThrow(() ->
            StatementErrors.at(
                place,
                SqlState.INVALID_ARGUMENT,
                "there is no option " + name + " here",
                "the options are "
                    + known.stream().map(ForeignOption::text).collect(joining(", "))));
  }

  /** The server of a name; 42704 if there is none. */
  public static ForeignServer server(DdlScope scope, SqlIdentifier name) {
    ForeignServer server = scope.catalog().server(CatalogNames.text(name));
    if (server == null) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_OBJECT,
          "server \"" + CatalogNames.text(name) + "\" does not exist");
    }
    return server;
  }

  /** {@code OPTIONS (...)} behind a blank; empty without options. */
  public static String text(Map<String, String> options) {
    return options.isEmpty()
        ? ""
        : options.entrySet().stream()
            .map(option ->
                Identifiers.text(option.getKey()) + " " + ObjectText.literal(option.getValue()))
            .collect(joining(", ", " OPTIONS (", ")"));
  }
}
