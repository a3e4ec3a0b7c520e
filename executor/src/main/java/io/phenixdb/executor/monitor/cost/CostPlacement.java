package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.SegmentLoad;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Places segments in tiers for the least cost under a latency target, or for the least latency
 * under a budget. Thread-safe.
 */
public final class CostPlacement {
  private static final String GOAL = "placement_goal";
  private static final String OFF = "off";
  private static final String COST = "cost";
  private static final String LATENCY = "latency";
  private static final String TASK = "placement";

  /** A placement that meets its limit is left for one that is better by this factor. */
  private static final double WORTH_MOVING = 0.95;

  private final StorageEngine engine;
  private final Prices prices;
  private final NumberSetting targetMillis;
  private final NumberSetting budget;
  private volatile String goal = OFF;

  /** Adds the goal and its limits to the settings. */
  public CostPlacement(StorageEngine engine, Prices prices, SystemSettings settings) {
    this.engine = engine;
    this.prices = prices;
    this.targetMillis =
        new NumberSetting(
            settings,
            "placement_latency_millis",
            "1",
            "Mean time of an uncached read that placement_goal = cost may not exceed.");
    this.budget =
        new NumberSetting(
            settings,
            "placement_hourly_budget",
            "0",
            "Hourly cost of segments that placement_goal = latency may not exceed; 0 for any.");
    settings.add(
        new SystemSetting(
            GOAL,
            "What moving segments between tiers minimizes: cost, latency, or off.",
            new SystemSetting.Given(OFF, OFF, SettingSource.DEFAULT),
            () -> goal,
            SystemSetting.Context.SYSTEM,
            CostPlacement::canonical,
            value -> goal = value));
  }

  private static String canonical(String given) {
    String value = given.strip().toLowerCase(Locale.ROOT);
    if (!List.of(OFF, COST, LATENCY).contains(value)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "setting " + GOAL + " cannot be '" + given + "'; allowed: off, cost, latency");
    }
    return value;
  }

  /** The plans {@code current}, {@code cost} and {@code latency}, whichever goal is set. */
  public SequencedMap<String, PlacementPlan> plans() {
    PlacementModel model = new PlacementModel(engine, prices);
    SequencedMap<String, PlacementPlan> plans = new LinkedHashMap<>();
    plans.put("current", model.current());
    plans.put(COST, model.cheapest(targetMillis.value()));
    plans.put(LATENCY, model.fastest(hourlyBudget()));
    return plans;
  }

  private double hourlyBudget() {
    return budget.value() == 0 ? Double.POSITIVE_INFINITY : budget.value();
  }

  /** Carries out the plan of the goal that is set; returns the rows that were moved. */
  public long apply() {
    String chosen = goal;
    List<PlacementPlan.Move> moves = chosen.equals(OFF) ? List.of() : moves(chosen.equals(COST));
    engine
        .upkeep()
        .forget((tableId, task) ->
            task.equals(TASK) && moves.stream().noneMatch(move -> move.table().id() == tableId));
    long rows = 0;
    for (PlacementPlan.Move move : moves) {
      Set<Long> ids =
          move.segments().stream().map(SegmentLoad::segmentId).collect(Collectors.toSet());
      rows +=
          engine
              .upkeep()
              .run(
                  move.table(),
                  TASK,
                  () -> move.storage().move(ids, move.to(), GOAL + " = " + chosen));
    }
    return rows;
  }

  private List<PlacementPlan.Move> moves(boolean forCost) {
    PlacementModel model = new PlacementModel(engine, prices);
    PlacementPlan now = model.current();
    PlacementPlan plan =
        forCost ? model.cheapest(targetMillis.value()) : model.fastest(hourlyBudget());
    boolean due =
        forCost
            ? now.readMillis() > targetMillis.value()
                || plan.hourlyCost() < WORTH_MOVING * now.hourlyCost()
            : now.hourlyCost() > hourlyBudget()
                || plan.readMillis() < WORTH_MOVING * now.readMillis();
    return due ? plan.moves() : List.of();
  }
}
