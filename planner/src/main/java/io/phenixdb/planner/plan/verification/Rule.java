package io.phenixdb.planner.plan.verification;

import io.phenixdb.planner.catalog.context.OptimizerSettings;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Every rule, pass and fast path between a bound query and its physical plan, in the order in which
 * they run. Each runs through its constant, which switches it off and counts it.
 */
public enum Rule {
  // Subqueries
  MATCHED_COLUMN(Need.REQUIRED),
  LAZY_SUBQUERY(Need.REQUIRED),
  SUBQUERY_PARAMETER(Need.REQUIRED),
  EXISTS_FIRST_ROW,
  KEPT_VECTOR,
  UNUSED_SORT(Need.REQUIRED),
  LATERAL_VALUES,
  EXPLICIT_ORDER(Need.REQUIRED),
  GUARDED_SUBQUERY(Need.REQUIRED),
  VOLATILE_BARRIER(Need.REQUIRED),
  SIMPLIFY_CONDITION(Need.REQUIRED),

  JOIN_SUBQUERY(Need.REQUIRED),
  OPERAND_SUBQUERY(Need.REQUIRED),
  ROW_MEMBERSHIP(Need.REQUIRED),
  SEMI_JOIN(Need.REQUIRED),
  PASSED_VALUE(Need.REQUIRED),
  ONLY_ROW(Need.REQUIRED),
  SUBQUERY_TO_LATERAL_JOIN(Need.REQUIRED),
  JOIN_EXPRESSION(Need.REQUIRED),
  MERGE_FILTERS(Need.REQUIRED),
  FILTER_BELOW_LATERAL_JOIN(Need.REQUIRED),
  NEAREST_NEIGHBOR_JOIN,
  PER_ROW_JOIN,
  LATERAL_ROLLUP(Need.BASIC),
  DECORRELATION(Need.BASIC),

  // Normalization
  COMMON_FACTOR,
  FILTER_INTO_JOIN,
  JOIN_CONDITION_PUSHDOWN,
  FILTER_BELOW_PROJECT,
  FILTER_PUSHDOWN,
  FILTER_BELOW_GROUPS,
  MERGE_PROJECTS,
  REMOVE_PROJECT,
  REMOVE_AGGREGATE,
  MERGE_UNIONS,
  EMPTY_BRANCH,
  IMPLIED_FILTER,
  NULL_REJECTING_JOIN,
  PRUNE_COLUMNS,
  FIRST_PLACES,
  ROW_NUMBER_LIMIT,

  // Row goals
  INCREMENTAL_TOP_N,
  LIMIT_IN_INDEX_ORDER,
  INCREMENTAL_SEARCH,
  MATCHES_IN_KEY_ORDER,
  QUERY_DIMENSION,
  SEARCH_ARGUMENT,
  QUERY_ROW,

  // Searches, graphs and files
  DISTINCT_PATH_ENDS,
  PATTERN_KEYS,
  VECTOR_TOP_K,
  VECTOR_RANGE,
  TEXT_TOP_K,
  TEXT_MATCH,
  SEARCHED_COLUMNS,

  PATTERN_COUNT,
  PATTERN_MATCH,
  PATH_EXPAND(Need.REQUIRED),
  EXPAND,
  TABLE_FUNCTION(Need.REQUIRED),
  FILE_COLUMNS,
  VERTEX_JOIN,
  PRUNE_GRAPH_COLUMNS,

  // Joins and aggregates
  DISTINCT_OPERAND,
  SELF_JOIN,
  JOIN_ORDER,
  WANTED_GROUPS,
  PATTERN_ORDER,
  FOREIGN_PUSHDOWN(Need.REQUIRED),
  EAGER_AGGREGATION,

  // Lowering
  KEY_LOOKUP(Need.BASIC),
  KEY_LIST(Need.BASIC),
  INDEX_SCAN(Need.BASIC),
  KEPT_EXPRESSION,
  SKIP_BLOCKS(Need.BASIC),
  INDEX_ORDER,
  INDEX_EXTREMES,
  SKIP_SCAN,
  SPARSE_SEARCH,
  ASOF_LOOKUP,
  LOOKUP_JOIN,
  LOOKUP_RANGE,
  TURNED_JOIN,
  KEY_PUSHDOWN,
  INDEX_NESTED_LOOP_JOIN,
  SWAP_JOIN_SIDES,
  SHARD_FRAGMENT(Need.REQUIRED);

  /** Under a seed, one of this many optional rules is off, and three run whatever they cost. */
  private static final int MODES = 10;

  private static final int FORCED_MODES = 3;

  private enum Need {
    OPTIONAL,
    /** Optional, but {@code enable_rewrites = off} keeps it: plans would be quadratic without. */
    BASIC,
    REQUIRED
  }

  private final Need need;

  Rule() {
    this(Need.OPTIONAL);
  }

  Rule(Need need) {
    this.need = need;
  }

  /** The name in {@code sys.plan_coverage}. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether every query has a correct plan without it. */
  public boolean isOptional() {
    return need != Need.REQUIRED;
  }

  /** Whether it may run for the statement that this thread plans. */
  public boolean isEnabled() {
    if (!isOptional()) {
      return true;
    }
    OptimizerSettings settings = Verification.settings();
    return (settings.rewrites() || need == Need.BASIC) && mode(settings) != MODES - 1;
  }

  /** Whether it is to run wherever it is valid, even if it is estimated to gain nothing. */
  public boolean isForced() {
    int mode = mode(Verification.settings());
    return mode > 0 && mode <= FORCED_MODES;
  }

  private int mode(OptimizerSettings settings) {
    return settings.perturbation().pick(name(), MODES);
  }

  /** Counts that it has changed a plan. */
  public void count() {
    if (Verification.current() instanceof Verification verification) {
      verification.coverage().add(this);
    }
  }

  /** The result of a fast path; null if it is switched off or does not apply. */
  public <T> @Nullable T attempt(Supplier<@Nullable T> path) {
    T result = isEnabled() ? path.get() : null;
    if (result != null) {
      count();
    }
    return result;
  }
}
