package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.AlterTable;
import io.phenixdb.parser.ddl.alter.SetViewOptions;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.statement.dml.ChangeableQueries;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.ViewDefinition.CheckOption;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Applies the options of CREATE VIEW and ALTER VIEW. Stateless. */
public final class ViewOptions {
  private static final Map<String, Boolean> TRUTHS =
      Map.of("true", true, "on", true, "1", true, "false", false, "off", false, "0", false);
  private static final Map<String, CheckOption> CHECKS =
      Map.of("local", CheckOption.LOCAL, "cascaded", CheckOption.CASCADED);

  private ViewOptions() {}

  /**
   * A view with some options; 22023 for an unknown option or value.
   *
   * @param name of the view in the statement
   */
  public static ViewDefinition set(ViewDefinition view, SqlNodeList options, SqlNode name) {
    ViewDefinition changed = changed(view, options, false);
    if (changed.check() != null && ChangeableQueries.obstacle(view) instanceof String obstacle) {
      throw StatementErrors.unsupported(
          name,
          "WITH CHECK OPTION needs a view whose rows can be changed: " + obstacle,
          "leave the option out");
    }
    return changed;
  }

  /** Plans SET and RESET of ALTER VIEW. */
  static Command alter(AlterTable statement, ViewDefinition view, SetViewOptions action) {
    ViewDefinition changed =
        action.reset
            ? changed(view, action.options, true)
            : set(view, action.options, statement.table);
    return DdlScope.changed(
        statement.title(), List.of(new CatalogChange.CreateView(changed, true)));
  }

  private static ViewDefinition changed(ViewDefinition view, SqlNodeList options, boolean reset) {
    boolean invoker = view.invoker();
    boolean barrier = view.barrier();
    CheckOption check = view.check();
    for (SqlNode node : options) {
      OptionEntry option = (OptionEntry) node;
      switch (Options.name(option)) {
        case "security_invoker" -> invoker = !reset && value(option, TRUTHS);
        case "security_barrier" -> barrier = !reset && value(option, TRUTHS);
        case "check_option" -> check = reset ? null : value(option, CHECKS);
        default -> {
          if (!reset) {
            throw invalid(option);
          }
        }
      }
    }
    return new ViewDefinition(
        view.id(), view.name(), view.sql(), view.columnNames(), invoker, check, barrier);
  }

  private static <T> T value(OptionEntry option, Map<String, T> values) {
    T value = values.get(Options.text(option).toLowerCase(Locale.ROOT));
    if (value == null) {
      throw invalid(option);
    }
    return value;
  }

  private static DatabaseException invalid(OptionEntry option) {
    return StatementErrors.at(
        option,
        SqlState.INVALID_ARGUMENT,
        "\"" + option + "\" is no option of a view",
        "security_invoker and security_barrier are true or false, and check_option is local or cascaded");
  }
}
