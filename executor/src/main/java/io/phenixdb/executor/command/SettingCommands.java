package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** SET, RESET, SHOW and ALTER SYSTEM. */
public final class SettingCommands {

  static List<ResultColumn> columns(Command.ShowOption show) {
    String name = show.name();
    return name == null
        ? List.of(
            ResultRows.column("name", DataType.VARCHAR),
            ResultRows.column("setting", DataType.VARCHAR),
            ResultRows.column("description", DataType.VARCHAR))
        : List.of(ResultRows.column(name, DataType.VARCHAR));
  }

  /** Runs SetOption, SetSchema or SetRole; a local change ends with the transaction. */
  public static Outcome change(Command change, boolean local, CommandContext context) {
    switch (change) {
      case Command.SetOption option -> set(option, local, context);
      case Command.SetSchema set -> context.setSchema(set.schema(), local);
      case Command.SetRole set -> context.setOption(SettingDefinition.ROLE, set.role(), local);
      default -> throw new IllegalArgumentException("no change of a setting: " + change);
    }
    return Outcome.DONE;
  }

  private static void set(Command.SetOption option, boolean local, CommandContext context) {
    String value = option.value();
    if (value == null && option.name().equals("all")) {
      context.resetAll();
    } else {
      context.setOption(option.name(), "default".equalsIgnoreCase(value) ? null : value, local);
    }
    context
        .engine()
        .journal()
        .audit(
            "SETTING",
            context.session().user(),
            SecretMasking.ofSetting("SET", option.name(), value));
  }

  /** A change until the transaction ends; outside of one it has no effect. */
  Outcome local(Command.SetLocal set, CommandContext context) {
    Session session = context.session();
    if (!session.inTransaction() && session.autoCommit()) {
      return Outcome.warning("SET LOCAL has an effect in a transaction alone; write BEGIN first");
    }
    if (!session.inTransaction()) {
      context.begin(null, null);
    }
    return change(set.change(), true, context);
  }

  /** Not undone by a rollback, so it does not run where one may come. */
  Outcome alterSystem(Command.AlterSystem alter, CommandContext context) {
    if (context.session().inTransaction()) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION,
          alter.title() + " cannot run inside a transaction; end it first");
    }
    if (alter.database() instanceof String database) {
      requirePerDatabase(database, alter.name(), context);
    }
    String name = alter.name();
    String value = alter.value();
    List<String> notices;
    if (name != null && alter.database() != null) {
      notices = context.systemSettings().setForDatabase(name, value);
    } else if (name == null || value == null) {
      notices = context.systemSettings().reset(name);
    } else {
      notices = context.systemSettings().set(name, value);
    }
    context
        .engine()
        .journal()
        .audit(
            "SETTING",
            context.session().user(),
            value == null
                ? alter.title() + " RESET " + (name == null ? "ALL" : name)
                : SecretMasking.ofSetting(alter.title() + " SET", name, value));
    return new Outcome(0, List.of(), notices);
  }

  /** Forgets what the session holds; plans are looked up again by themselves. */
  Outcome discard(Command.Discard discard, CommandContext context) {
    if (context.session().inTransaction() && (discard.rest() || discard.temporaryTables())) {
      throw new DatabaseException(
          SqlState.ACTIVE_TRANSACTION,
          "DISCARD of temporary tables cannot run inside a transaction; end it first");
    }
    if (discard.rest()) {
      context.closeCursors();
      context.setOption(SettingDefinition.SESSION_AUTHORIZATION, null, false);
      context.resetAll();
      context.channels().unlisten(null);
      context.afterCommit(context.session().inbox()::clear);
      context.releaseLocks();
      context.namedStatements().remove(null);
    }
    if (discard.temporaryTables()) {
      context.dropTemporaryTables();
    }
    if (discard.sequences()) {
      context.forgetSequenceValues();
    }
    return Outcome.DONE;
  }

  Outcome show(Command.ShowOption show, CommandContext context) {
    Session session = context.session();
    String name = show.name();
    List<List<String>> rows = name == null ? all(context) : List.of(List.of(session.option(name)));
    return Outcome.rows(ResultRows.ofText(columns(show).size(), rows));
  }

  private static List<List<String>> all(CommandContext context) {
    Map<String, String> descriptions = new TreeMap<>();
    context
        .systemSettings()
        .all()
        .forEach(setting -> descriptions.put(setting.name(), setting.description()));
    SettingDefinition.all()
        .forEach((name, setting) -> descriptions.put(name, setting.description()));
    return descriptions.entrySet().stream()
        .map(each ->
            List.of(each.getKey(), context.session().option(each.getKey()), each.getValue()))
        .toList();
  }

  private static void requirePerDatabase(
      String database, @Nullable String setting, CommandContext context) {
    if (!database.equals(context.databaseName())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "ALTER DATABASE changes only the current database, which is " + context.databaseName());
    }
    SystemSettings settings = context.systemSettings();
    if (setting == null || !settings.isPerDatabase(setting)) {
      if (setting != null && settings.find(setting) == null) {
        var _ = SettingDefinition.of(setting); // Raises 42704 for an unknown one.
      }
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "ALTER DATABASE cannot change the default of "
              + (setting == null ? "all settings" : setting));
    }
  }
}
