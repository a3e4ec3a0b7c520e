package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.function.contrib.ContribFunction;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.SequenceValues;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.setting.SearchEffort;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The session values that a plan fragment can read. Functions that need more are not in fragments.
 *
 * @param settings those of {@link #settingsOf} that the session has
 */
record SessionFacts(
    String user,
    String sessionUser,
    ZoneId zone,
    DateOrder dateOrder,
    Map<String, String> settings,
    @Nullable Instant transactionStart) {

  /** What casts and the functions that run in shards read. */
  private static final List<String> SETTINGS =
      List.of(
          SettingDefinition.CATALOG_NAMES,
          SettingDefinition.DATE_STYLE,
          SettingDefinition.INTERVAL_STYLE,
          SettingDefinition.BYTEA_OUTPUT);

  /** No setting of users: its presence says that the statement skips rows. */
  private static final String BELOW_OFFSET = "$below_offset";

  /** Most sessions have no value for these, and asking then costs an exception. */
  private static final List<String> TRIGRAM_SETTINGS =
      List.of(
          "pg_trgm.similarity_threshold",
          "pg_trgm.word_similarity_threshold",
          "pg_trgm.strict_word_similarity_threshold");

  /** The settings that a plan may read. */
  static List<String> settingsOf(PhysicalPlan plan) {
    return Effects.callsFunction(plan, ContribFunction.class::isInstance)
        ? Stream.concat(SETTINGS.stream(), TRIGRAM_SETTINGS.stream()).toList()
        : SETTINGS;
  }

  static SessionFacts of(SessionView session, List<String> names, boolean isBelowOffset) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String name : names) {
      if (session.settings().apply(name) instanceof String value) {
        settings.put(name, value);
      }
    }
    if (isBelowOffset) {
      settings.put(BELOW_OFFSET, "");
    }
    if (session.searchEffort() > 0) {
      settings.put(SearchEffort.EF_SEARCH, Integer.toString(session.searchEffort()));
    }
    return new SessionFacts(
        session.user(),
        session.sessionUser(),
        session.zone(),
        session.dateOrder(),
        settings,
        session.sessions().transactionStart());
  }

  /** As {@link ExecutionContext#isBelowOffset} at the coordinator. */
  boolean isBelowOffset() {
    return settings.containsKey(BELOW_OFFSET);
  }

  /** The session as a fragment on another node sees it. */
  SessionView view() {
    return new SessionView(
        user,
        sessionUser,
        "",
        "",
        "",
        zone,
        dateOrder,
        settings::get,
        SearchEffort.rows(settings::get),
        new SequenceValues(),
        new AbsentSession(transactionStart));
  }
}
