package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.advisor.Footprint;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of one normalized statement of one role. Thread-safe.
 *
 * <p>Each session counts in a {@link SessionCounters} of its own, and a reader adds them up.
 */
public final class TrackedStatement {
  private final String role;
  private final String schema;
  private final long queryId;
  private final String text;
  private final boolean nested;
  private final TimeHistogram times = new TimeHistogram();
  private volatile @Nullable StatementSample sample;
  private volatile @Nullable PlanLearner learner;

  // Guarded by this.
  private final Set<SessionCounters> sessions = new HashSet<>();
  private final Counters ended = new Counters();
  private final Counters reported = new Counters();
  private boolean removed;
  private long callsAtAging;
  private double usage;
  private @Nullable Footprint footprint;
  private long footprintCatalogVersion;

  TrackedStatement(String role, String schema, long queryId, String text, boolean nested) {
    this.nested = nested;
    this.schema = schema;
    this.role = role;
    this.queryId = queryId;
    this.text = text;
  }

  /** The role that ran it. */
  public String role() {
    return role;
  }

  /** The current schema that it ran with. */
  public String schema() {
    return schema;
  }

  /** A hash of its text and its schema. */
  public long queryId() {
    return queryId;
  }

  /** Its text without values. */
  public String text() {
    return text;
  }

  /** Whether it is a statement in a function or trigger. */
  public boolean isNested() {
    return nested;
  }

  /** What its latest plans touch; null unless it is a query or a modification. */
  public synchronized @Nullable Footprint footprint() {
    return footprint;
  }

  /** The plans for different values of one statement can use different indexes. */
  synchronized void addFootprint(Footprint more, long catalogVersion) {
    footprint =
        footprint == null || catalogVersion != footprintCatalogVersion ? more : footprint.and(more);
    footprintCatalogVersion = catalogVersion;
  }

  synchronized StatementReport.@Nullable Tables tables() {
    return footprint == null ? null : StatementReport.Tables.of(footprint, footprintCatalogVersion);
  }

  /** Adds executions that this process has not seen. Plans of an older catalog do not count. */
  synchronized void add(StatementReport report) {
    reported.add(report.sums());
    if (footprint == null || report.tables().catalogVersion() >= footprintCatalogVersion) {
      addFootprint(report.tables().footprint(), report.tables().catalogVersion());
    }
    StatementSample own = sample;
    if (report.sample() instanceof SampleReport other
        && (own == null || other.catalogVersion() > own.origin().catalogVersion())) {
      sample = other.sample();
    }
  }

  /** One of its executions; null unless it is a query or a modification of moderate length. */
  public @Nullable StatementSample sample() {
    return sample;
  }

  void setSample(@Nullable StatementSample latest) {
    sample = latest;
  }

  @Nullable PlanLearner learner() {
    return learner;
  }

  /** Returns its learner, which is the given one unless another session was first. */
  synchronized PlanLearner adopt(PlanLearner fresh) {
    PlanLearner first = Objects.requireNonNullElse(learner, fresh);
    learner = first;
    return first;
  }

  TimeHistogram times() {
    return times;
  }

  /** The time that a share of its executions did not exceed, to within an eighth. */
  public double percentileNanos(double share) {
    return times.nanos(share);
  }

  /** A copy of the sums of all sessions. */
  public synchronized Counters totals() {
    Counters totals = new Counters();
    totals.add(ended);
    sessions.forEach(session -> session.addTo(totals));
    return totals;
  }

  /** The same with the executions on other nodes and before a restart. */
  public synchronized Counters totalsWithReported() {
    Counters totals = totals();
    totals.add(reported);
    return totals;
  }

  synchronized SessionCounters attach() {
    SessionCounters session = new SessionCounters(this);
    if (removed) {
      session.detach();
    } else {
      sessions.add(session);
    }
    return session;
  }

  /** Keeps the sums of a session that stops counting. */
  synchronized void detach(SessionCounters session) {
    if (sessions.remove(session)) {
      session.addTo(ended);
    }
    session.detach();
  }

  /** Makes all sessions look the statement up again. */
  synchronized void remove() {
    removed = true;
    List.copyOf(sessions).forEach(this::detach);
  }

  /** Its calls, of which earlier ones count less each time that this is asked. */
  synchronized double agedUsage(double decay) {
    long calls = totalsWithReported().calls();
    usage = usage * decay + (double) (calls - callsAtAging);
    callsAtAging = calls;
    return usage;
  }
}
