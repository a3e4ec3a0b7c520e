package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.learning.Reader;
import io.phenixdb.executor.connection.learning.ReturnedRows;
import io.phenixdb.executor.connection.learning.SessionLearning;
import io.phenixdb.executor.connection.learning.TracedPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.SequenceValues;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.session.transaction.TransactionEffects;
import io.phenixdb.executor.setting.SearchEffort;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.Violation;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The role, search path and settings under which a session's statements run. Confined to the
 * session.
 */
final class SessionEnvironment {
  private final SessionServices services;
  private final SessionSettings settings;
  private final StatementPreparer preparer;
  private final TransactionScope transactions;
  private final SessionStatus status;
  private final SessionRole role;
  private final SessionSchemas schemas;
  private final SessionOptions options;
  private final SettingChanges changes;
  private final OtherSessions control;
  private final SequenceValues sequences = new SequenceValues();
  private final SessionLearning learning;
  private SessionView view;
  private long views;
  private @Nullable Reader reader;
  private ValueConversion values;

  SessionEnvironment(
      SessionServices services,
      SessionSettings settings,
      StatementPreparer preparer,
      TransactionModes modes,
      TransactionEffects effects,
      SessionResources resources) {
    this.services = services;
    this.settings = settings;
    this.preparer = preparer;
    this.transactions = modes.transactions();
    this.status = modes.status();
    this.values = services.values().in(settings.datetimeInput(services.clock(), true));
    this.role =
        new SessionRole(modes.gate().token().identity(), preparer, this::catalog, this::renewView);
    this.schemas = new SessionSchemas(preparer, this::catalog, role, this::renewView);
    this.options =
        new SessionOptions(services, settings, preparer, modes, role, schemas, this::showSettings);
    this.changes = new SettingChanges(options, modes, effects);
    this.control = new OtherSessions(this, modes.gate(), resources, services, transactions);
    this.learning = new SessionLearning(services.engine(), services.contexts(), effects);
    this.view = newView();
    preparer.askOf(new PlanningFacts(this, services));
  }

  long sessionId() {
    return status.id();
  }

  /** The current schema. */
  String schema() {
    return schemas.current();
  }

  /** The current role. */
  String role() {
    return role.current();
  }

  SessionRole roles() {
    return role;
  }

  SessionSchemas schemas() {
    return schemas;
  }

  ZoneId zone() {
    return settings.zone();
  }

  SessionOptions options() {
    return options;
  }

  SettingChanges changes() {
    return changes;
  }

  SessionLearning learning() {
    return learning;
  }

  /** Whether graphs learn from what the session reads. */
  boolean teachesGraphs() {
    return options.get(SettingDefinition.IMPLICIT_LEARNING).equals("on")
        && services.engine().learning().takesReads();
  }

  /** Begins to note the rows that a query returns. */
  ReturnedRows trace(TracedPlan plan, ExecutionContext execution) {
    if (reader == null) {
      reader = learning.reader(owner(), options.get(SettingDefinition.LEARNING_CONTEXT));
    }
    return learning.begin(plan, execution, reader, transactions.isInBlock());
  }

  private List<String> owner() {
    List<String> owner = new ArrayList<>(List.of(role.user(), role.current()));
    settings
        .own()
        .forEach((name, value) -> {
          if (SettingDefinition.isOfApplication(name) && !value.isEmpty()) {
            owner.add(name + "=" + value);
          }
        });
    return owner;
  }

  SessionView view() {
    return view;
  }

  /** Conversions of values in the session's time zone. */
  ValueConversion values() {
    return values;
  }

  /** The catalog that the next statement sees. */
  Catalog catalog() {
    Transaction transaction = transactions.open();
    return transaction == null ? services.engine().catalog() : transaction.catalog();
  }

  /** The plan of a statement whose parameters have other types; see {@link ParameterBinder}. */
  PreparedPlan planWithCasts(PreparedPlan plan, ParameterCasts casts, @Nullable PreparedPlan own) {
    return preparer.withCasts(plan, casts, catalog(), schema(), transactions.open(), own);
  }

  /** Lets statements and other threads see the settings as they are now. */
  private void showSettings(boolean ofApplication) {
    if (ofApplication) {
      renewView();
      return;
    }
    status.show(settings);
    if (status.idleTransactionLimitMillis() > 0 || status.transactionLimitMillis() > 0) {
      services.registry().watchTransactions();
    }
    renewView();
    values =
        values.in(
            settings.datetimeInput(
                services.clock(), SettingDefinition.hasStandardSign(options::get)));
  }

  private void renewView() {
    view = newView();
    views++;
    reader = null;
  }

  /** The defaults of transactions change without a new view. */
  long settingsVersion() {
    int modes =
        transactions.defaultIsolation().ordinal() << 2
            | (transactions.defaultReadOnly() ? 2 : 0)
            | (transactions.autoCommit() ? 1 : 0);
    return views << Byte.SIZE | modes;
  }

  private SessionView newView() {
    return new SessionView(
        role.current(),
        role.user(),
        schema(),
        services.databaseName(),
        services.version(),
        settings.zone(),
        settings.dateOrder(),
        options::find,
        SearchEffort.rows(settings::own),
        sequences,
        control);
  }

  /**
   * An error as the client gets it; see {@link ConstraintErrors}.
   *
   * @param earlierRole the role in which the statement began
   */
  DatabaseException reported(DatabaseException error, String earlierRole, boolean defining) {
    if (!(error.violation() instanceof Violation violation)) {
      return error;
    }
    PlanningContext context = preparer.privileges(schema(), catalog());
    return new ConstraintErrors(context, roles().rightsOf(earlierRole), settings.zone())
        .worded(error, violation, defining);
  }
}
