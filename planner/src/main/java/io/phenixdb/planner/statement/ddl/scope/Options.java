package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.jspecify.annotations.Nullable;

/** Reads names and values of {@code WITH (name = value)} lists and of settings. */
public final class Options {

  private Options() {}

  /** The name in lower case. */
  public static String name(OptionEntry option) {
    return option.name().toLowerCase(Locale.ROOT);
  }

  /** The value as text; an option without a value is {@code true}. */
  public static String text(OptionEntry option) {
    return option.value == null ? "true" : text(option, option.value);
  }

  /** The text of a literal, without quotes, or of a bare word; 22023 for anything else. */
  public static String text(SqlNode place, @Nullable SqlNode value) {
    return switch (value) {
      case SqlIdentifier word -> CatalogNames.text(word);
      case SqlNumericLiteral number -> number.toValue();
      case SqlLiteral literal when literal.toValue() != null -> literal.toValue();
      case null, default ->
          throw StatementErrors.at(
              place, SqlState.INVALID_ARGUMENT, "the value " + value + " must be a literal");
    };
  }

  /** The values of a list by their names; 42601 for a name that appears twice. */
  public static Map<String, String> all(@Nullable SqlNodeList nodes) {
    Map<String, String> options = new LinkedHashMap<>();
    for (SqlNode node : nodes == null ? SqlNodeList.EMPTY : nodes) {
      OptionEntry option = (OptionEntry) node;
      if (options.put(name(option), text(option)) != null) {
        throw StatementErrors.at(
            option, SqlState.SYNTAX_ERROR, "option " + option.name() + " appears twice");
      }
    }
    return options;
  }
}
