package io.phenixdb.executor.connection;

import io.phenixdb.executor.command.statistics.SampledStatistics;
import io.phenixdb.executor.connection.learning.NamedContexts;
import io.phenixdb.executor.monitor.metrics.StatementMetrics;
import io.phenixdb.executor.monitor.workload.PlanLearning;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.MemoryBudget;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.SystemTables;
import io.phenixdb.executor.operator.modify.ReferentialUpdates;
import io.phenixdb.executor.operator.parallel.WorkerPool;
import io.phenixdb.executor.operator.spill.TemporaryFolder;
import io.phenixdb.executor.session.CommandRunner;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SessionDefaults;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The services that all sessions of a database share; wired by the composition root.
 *
 * @param statistics what the planner knows about the tables
 * @param durability how commits of this database are acknowledged
 * @param referentialUpdates the rules of tables for rows that foreign keys change
 * @param statements the statistics of normalized statements
 * @param contexts within which reads teach graphs
 * @param writerTurns the order of brief writing statements
 * @param contention where statements wait that others were quicker than
 * @param memory the budget of all statements together
 * @param temporaryFolder where operators put what does not fit their memory
 * @param workers threads that help statements
 * @param clock tells when a statement starts
 * @param settings what holds for all sessions
 * @param defaults what a session has that did not SET it
 */
public record SessionServices(
    String databaseName,
    Databases databases,
    String version,
    StorageEngine engine,
    Durability durability,
    StatementPlanner planner,
    SampledStatistics statistics,
    PlanRunner runner,
    ReferentialUpdates referentialUpdates,
    SystemTables systemTables,
    CommandRunner commands,
    ValueConversion values,
    SessionRegistry registry,
    StatementMetrics metrics,
    StatementStatistics statements,
    PlanLearning learning,
    NamedContexts contexts,
    WriterTurns writerTurns,
    ContentionQueue contention,
    MemoryBudget memory,
    TemporaryFolder temporaryFolder,
    WorkerPool workers,
    Clock clock,
    SystemSettings settings,
    SessionDefaults defaults) {
  /** A setting of this database, or else one that the server keeps with its main database. */
  @Nullable SystemSetting systemSetting(String name) {
    return settings.find(name) instanceof SystemSetting own
        ? own
        : databases.get(databases.names().getFirst()).settings().find(name);
  }
}
