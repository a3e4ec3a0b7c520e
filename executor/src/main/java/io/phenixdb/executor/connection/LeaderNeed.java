package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.plan.physical.Effects;

/** Whether a statement that comes outside of a transaction belongs on the leader of a cluster. */
public enum LeaderNeed {
  /** Any node can run it. */
  NONE,
  /** It begins a transaction that may write later; another node can run one that only reads. */
  PREFERRED,
  /** It changes the database, or what the sessions of the leader share. */
  REQUIRED;

  /** The need of a statement that a session without an open transaction has prepared. */
  public static LeaderNeed of(EmbeddedSession session, PreparedStatement statement) {
    LeaderNeed need = ofPlan(session, statement);
    return need == PREFERRED && !forwardsTransactions(session) ? NONE : need;
  }

  /** Whether a session's transactions begin on the leader, in case a later statement needs it. */
  public static boolean forwardsTransactions(EmbeddedSession session) {
    return !session.environment().catalog().sharding().hasShards()
        || session.option(SettingDefinition.FORWARD_TRANSACTIONS).equals("on");
  }

  private static LeaderNeed ofPlan(EmbeddedSession session, PreparedStatement statement) {
    PreparedPlan plan = ((EmbeddedStatement) statement).openPlan();
    if (plan == null) {
      return NONE;
    }
    boolean mayWrite = !session.readOnly();
    LeaderNeed otherwise = mayWrite && !session.autoCommit() ? PREFERRED : NONE;
    if (plan.body() instanceof PreparedPlan.ModificationBody
        && session.environment().catalog().sharding().hasShards()) {
      return otherwise; // Every node coordinates changes of rows.
    }
    if (plan.mayWrite()) {
      return mayWrite ? REQUIRED : NONE;
    }
    return switch (plan.planned()) {
      case Command.Begin begin ->
          (begin.readOnly() == null ? mayWrite : !begin.readOnly()) ? PREFERRED : NONE;
      case Command.Savepoint ignored -> mayWrite ? PREFERRED : NONE;
      case Command.Commit ignored -> NONE;
      case Command.Rollback ignored -> NONE;
      case Command.TwoPhase step ->
          step.tag().equals(StatementTag.PREPARE_TRANSACTION) ? otherwise : REQUIRED;
      case Command.Listen ignored -> REQUIRED;
      case Command.Notify ignored -> REQUIRED;
      case Command.SetTier ignored -> REQUIRED;
      case Command.ChangeNodes _, Command.ChangeShards _, Command.PlaceShards _ -> REQUIRED;
      case Command.PrepareNamed ignored -> REQUIRED; // A later EXECUTE may come in a transaction.
      case PlannedStatement.Query query ->
          Effects.of(query.plan(), LeaderNeed::isOfLeader) ? REQUIRED : otherwise;
      default -> otherwise;
    };
  }

  private static boolean isOfLeader(ScalarFunction function) {
    return function instanceof LockFunction
        || function == SessionFunction.SETVAL
        || function == SessionFunction.NEXTVAL_OF
        || function == SessionFunction.PG_NOTIFY
        || function == CatalogFunction.PG_XACT_STATUS;
  }

  /**
   * Whether a session has what its {@link SessionState} does not carry to another node: temporary
   * tables, advisory locks, statements named by PREPARE, or channels that it listens to.
   */
  public static boolean isBoundToNode(EmbeddedSession session) {
    return session
            .environment()
            .catalog()
            .schemas()
            .contains(session.resources().temporaryTables().schema())
        || !session.resources().locks().isEmpty()
        || session.environment().options().hasNamedStatements()
        || !session.resources().channels().listening().isEmpty();
  }

  /** Ends the sessions whose state belongs to an earlier term, and so releases their locks. */
  public static void endSessionsOfEarlierTerms(SessionRegistry registry) {
    for (SessionRegistry.SessionInfo each : registry.sessions()) {
      if (each instanceof SessionStatus session
          && session.session().gate().leader().hasLostState()) {
        session.end(LeaderRequirement.STATE_LOST);
      }
    }
  }
}
