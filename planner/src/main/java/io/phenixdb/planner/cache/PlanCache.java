package io.phenixdb.planner.cache;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.cache.literal.TemplatePlan;
import io.phenixdb.planner.catalog.context.ExactSearch;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.FileReads;
import io.phenixdb.planner.plan.physical.ForeignReads;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.CatalogReads;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import io.phenixdb.storage.runtime.memory.Caches;
import io.phenixdb.storage.runtime.schedule.Turns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Plans of queries and modifications, keyed by text, user, search path, the settings that planning
 * reads, and the versions of the statistics and the Java functions. A plan is invalidated when one
 * of its catalog lookups has another result, when one of its files changes, or when the size of a
 * table that it reads changes by an order of magnitude. Statements that differ only in literals
 * share the plans of their template. Thread-safe.
 */
public final class PlanCache {
  private static final int CAPACITY = 2_000;
  private static final int PLANS_A_TEMPLATE = 8;

  private final Cache<Key, Cached> plans = Caches.builder().maximumSize(CAPACITY).build();
  private final Cache<Key, List<CachedTemplate>> templatePlans =
      Caches.builder().maximumSize(CAPACITY).build();

  /** What a plan depends on; {@code statement} is a text with its casts, or a template. */
  private record Key(
      Object statement,
      long functionsVersion,
      String user,
      List<String> searchPath,
      long statisticsVersion,
      Corrections corrections,
      OptimizerSettings optimizer,
      ExactSearch exactSearch,
      boolean externalAccess,
      boolean rowSecurity,
      boolean styledDates,
      List<Object> token,
      GeneratedKeys generatedKeys) {
    Key(Object statement, long functionsVersion, PlanningContext context) {
      this(
          statement,
          functionsVersion,
          context.user(),
          context.searchPath(),
          context.statistics().version(),
          context.statistics().corrections(),
          context.optimizer(),
          context.exactSearch(),
          context.externalAccess(),
          context.rowSecurity(),
          context.styledDates(),
          // Tokens that differ only in their tenant share plans.
          context.token() instanceof TokenLimits token
              ? List.of(token.tables(), token.actions(), token.isNarrowed())
              : List.of(),
          context.generatedKeys());
    }
  }

  /**
   * What planning has looked up.
   *
   * @param database the session's database if a name began with it, else null
   */
  private record Lookups(CatalogReads catalog, @Nullable String database) {
    /** Those of a planning before which the session had made some checks of database names. */
    static Lookups of(CatalogReads catalog, SessionFacts session, int earlierChecks) {
      return new Lookups(
          catalog, session.databaseChecks() == earlierChecks ? null : session.database());
    }

    boolean holdIn(PlanningContext context) {
      return catalog.holdIn(context.catalog())
          && (database == null || database.equals(context.session().database()));
    }
  }

  /** The plan of a template for some values; null when the template has none. */
  private record CachedTemplate(
      @Nullable TemplatePlan plan, Map<Long, Integer> magnitudes, Lookups reads) {}

  /** A plan, and the magnitudes of the tables that it was chosen by. */
  private record Cached(
      PlannedStatement statement,
      Map<Long, Integer> magnitudes,
      Lookups reads,
      List<FileTable> files,
      Turns renewal) {
    boolean holdsIn(PlanningContext context) {
      return reads.holdIn(context) && stillFits(magnitudes, context) && areCurrent(files);
    }
  }

  /**
   * A template's plan.
   *
   * @param written the plan of the text with its literals
   * @param plan null if the template has none
   */
  public record PlannedTemplate(PlannedStatement written, @Nullable TemplatePlan plan) {}

  /** Forgets all plans. */
  public void clear() {
    plans.invalidateAll();
    templatePlans.invalidateAll();
  }

  /**
   * A plan from the cache, or a new one.
   *
   * @param source all that the plan depends on beside the context and the Java functions
   */
  public PlannedStatement plan(
      Object source,
      long functionsVersion,
      PlanningContext context,
      Function<PlanningContext, PlannedStatement> planning) {
    Key key = new Key(source, functionsVersion, context);
    Cached cached = plans.getIfPresent(key);
    if (cached == null) {
      return planAndKeep(context, planning, key);
    }
    if (cached.holdsIn(context)) {
      return cached.statement();
    }
    // After a schema change, all sessions would make the same plan at once.
    return cached
        .renewal()
        .inTurn(() ->
            plans.getIfPresent(key) instanceof Cached renewed && renewed.holdsIn(context)
                ? renewed.statement()
                : planAndKeep(context, planning, key));
  }

  /** The same for a template and its values; null if it has no plan. */
  public @Nullable TemplatePlan planTemplate(
      LiteralTemplate template,
      long functionsVersion,
      PlanningContext context,
      Function<PlanningContext, PlannedTemplate> planning) {
    Key key = new Key(template.key(), functionsVersion, context);
    List<CachedTemplate> kept = new ArrayList<>();
    for (CachedTemplate cached : templatePlans.get(key, unused -> List.of())) {
      TemplatePlan plan = cached.plan();
      if (cached.reads().holdIn(context) && stillFits(cached.magnitudes(), context)) {
        if (plan == null || plan.estimates().holdFor(template.values())) {
          return plan;
        }
        kept.add(cached);
      }
    }
    int checks = context.session().databaseChecks();
    var computed = context.recording(planning);
    TemplatePlan plan = computed.value().plan();
    // A refusal holds for all values, so it goes behind the plans that were accepted.
    kept.add(
        plan == null ? kept.size() : 0,
        new CachedTemplate(
            plan,
            magnitudes(computed.value().written(), context),
            Lookups.of(computed.reads(), context.session(), checks)));
    templatePlans.put(key, kept.stream().limit(PLANS_A_TEMPLATE).toList());
    return plan;
  }

  private PlannedStatement planAndKeep(
      PlanningContext context, Function<PlanningContext, PlannedStatement> planning, Key key) {
    int checks = context.session().databaseChecks();
    var computed = context.recording(planning);
    PlannedStatement planned = computed.value();
    PhysicalPlan plan = PlannedStatement.physicalPlan(planned);
    List<FileTable> files = plan == null ? List.of() : FileReads.of(plan);
    if (plan != null
        && areCurrent(files)
        && (context.catalog().servers().isEmpty() || !ForeignReads.in(plan))) {
      plans.put(
          key,
          new Cached(
              computed.value(),
              magnitudes(planned, context),
              Lookups.of(computed.reads(), context.session(), checks),
              files,
              new Turns()));
    }
    return planned;
  }

  private static boolean areCurrent(List<FileTable> files) {
    return files.stream().allMatch(FileTable::isCurrent);
  }

  private static boolean stillFits(Map<Long, Integer> magnitudes, PlanningContext context) {
    for (Map.Entry<Long, Integer> entry : magnitudes.entrySet()) {
      int now = magnitude(context.statistics().rows(entry.getKey()));
      if (Math.abs(now - entry.getValue()) > 1) {
        return false;
      }
    }
    return true;
  }

  /** The power of four next to a number of rows. */
  private static int magnitude(double rows) {
    return (int) Math.round(Math.log(Math.max(16, rows)) / Math.log(4));
  }

  private static Map<Long, Integer> magnitudes(PlannedStatement planned, PlanningContext context) {
    Map<Long, Integer> magnitudes = new HashMap<>();
    PhysicalPlan plan = PlannedStatement.physicalPlan(planned);
    if (plan != null) {
      collect(plan, context, magnitudes);
    }
    return magnitudes;
  }

  private static void collect(
      PhysicalPlan plan, PlanningContext context, Map<Long, Integer> magnitudes) {
    TableDefinition table = TableReads.table(plan);
    // A lookup of a unique key is the best plan for a table of any size.
    if (table != null
        && !(plan instanceof PhysicalPlan.KeyLookup lookup && lookup.index() == null)) {
      magnitudes.put(table.id(), magnitude(context.statistics().rows(table.id())));
    }
    plan.inputs().forEach(input -> collect(input, context, magnitudes));
  }
}
