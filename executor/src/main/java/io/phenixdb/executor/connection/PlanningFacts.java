package io.phenixdb.executor.connection;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Answers the planner's questions about a session. Confined to the session. */
final class PlanningFacts implements SessionFacts {
  private final SessionEnvironment environment;
  private final SessionServices services;
  private int databaseChecks;

  PlanningFacts(SessionEnvironment environment, SessionServices services) {
    this.environment = environment;
    this.services = services;
  }

  @Override
  public String user() {
    return environment.roles().user();
  }

  @Override
  public String database() {
    return services.databaseName();
  }

  @Override
  public String databaseNamed(String name) {
    return services.databases().get(name).name();
  }

  /** The main database has the name of its directory, which SQL text may fold to lower case. */
  @Override
  public boolean isOwnDatabase(String name) {
    databaseChecks++;
    if (services.databases().names().contains(name)) {
      return name.equals(database());
    }
    try {
      return name.equalsIgnoreCase(database()) || databaseNamed(name).equals(database());
    } catch (DatabaseException failure) {
      if (failure.state() == SqlState.INVALID_CATALOG_NAME) {
        return false;
      }
      throw failure;
    }
  }

  @Override
  public int databaseChecks() {
    return databaseChecks;
  }

  @Override
  public @Nullable String ownerOf(String database) {
    try {
      return services
          .databases()
          .get(database)
          .engine()
          .catalog()
          .access()
          .owner(AccessControl.DEFAULT_USAGE.object());
    } catch (DatabaseException failure) {
      if (failure.state() == SqlState.INVALID_CATALOG_NAME) {
        return null;
      }
      throw failure;
    }
  }

  @Override
  public ZoneId zone() {
    return environment.zone();
  }

  @Override
  public boolean checksFunctionBodies() {
    return environment.options().get(SettingDefinition.CHECK_FUNCTION_BODIES).equals("on");
  }

  @Override
  public long moment(String text) {
    return (Long) requireNonNull(environment.values().toLayout(text, DataType.TIMESTAMP_TZ));
  }

  @Override
  public String setting(String name, @Nullable String value) {
    String own = SettingDefinition.nameOf(name);
    environment.options().requireInitial(own, value);
    return own;
  }
}
