package io.phenixdb.executor.monitor.cost;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.SegmentLoad;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cost and the waiting of each segment in each tier that it may go to, as of one moment.
 *
 * <p>A segment stays where it is if its reads have not been counted for a day, if its tier has a
 * mirror, or if its table has rules for its tiers or a vector index, whose searches are not counted
 * as reads of segments.
 */
final class PlacementModel {
  /** Stands for the cold ratio of a table whose segments do not move. */
  private static final double FIXED = Double.NaN;

  private final List<Candidate> candidates = new ArrayList<>();
  private final List<List<PlacementSolver.Option>> options = new ArrayList<>();
  private double readsPerHour;

  /** A segment and its possible places, of which the first is the current one. */
  private record Candidate(
      TableDefinition table,
      MovableSegments storage,
      SegmentLoad segment,
      List<TierPlace> places) {}

  PlacementModel(StorageEngine engine, Prices prices) {
    Catalog catalog = engine.catalog();
    Map<TierPlace, Prices.TierPrice> tiers = new LinkedHashMap<>();
    prices.ofTiers(catalog).forEach(price -> tiers.put(price.place(), price));
    List<TierPlace> open = new ArrayList<>(tiers.keySet());
    catalog.tiers().stream()
        .filter(tier -> tier.mirror() != null)
        .forEach(tier -> open.remove(tier.place()));
    for (TableDefinition table : catalog.tables().values()) {
      for (MovableSegments storage : engine.movableSegments(table.id())) {
        double coldRatio = isFree(table, catalog) ? coldRatio(storage) : FIXED;
        List<TierPlace> allowed = Double.isNaN(coldRatio) ? List.of() : open;
        for (SegmentLoad segment : storage.load()) {
          if (tiers.containsKey(segment.place())) {
            add(new Candidate(table, storage, segment, places(segment, allowed)), tiers, coldRatio);
          }
        }
      }
    }
  }

  /** A table that cannot be read stays where it is, and keeps no other from being placed. */
  private static double coldRatio(MovableSegments storage) {
    try {
      return storage.coldRatio();
    } catch (DatabaseException e) {
      if (e.state() != SqlState.IO_ERROR && e.state() != SqlState.DATA_CORRUPTED) {
        throw e;
      }
      return FIXED;
    }
  }

  private static boolean isFree(TableDefinition table, Catalog catalog) {
    return table.tiering() == null
        && !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
        && catalog.vectorIndexesOf(table.id()).isEmpty()
        && catalog.tierPolicies().stream().noneMatch(policy -> policy.tableId() == table.id());
  }

  /** HOT is for new rows, and no faster than WARM. */
  private static List<TierPlace> places(SegmentLoad segment, List<TierPlace> allowed) {
    boolean movable = segment.settled() && allowed.contains(segment.place());
    return Stream.concat(
            Stream.of(segment.place()),
            allowed.stream().filter(place -> movable && place.tier() != Tier.HOT))
        .distinct()
        .toList();
  }

  private void add(Candidate candidate, Map<TierPlace, Prices.TierPrice> tiers, double coldRatio) {
    SegmentLoad segment = candidate.segment();
    boolean isCold = segment.place().tier() == Tier.COLD;
    List<PlacementSolver.Option> own = new ArrayList<>();
    for (TierPlace place : candidate.places()) {
      Prices.TierPrice price = Objects.requireNonNull(tiers.get(place));
      boolean toCold = place.tier() == Tier.COLD;
      double growth = toCold == isCold ? 1 : toCold ? coldRatio : 1 / coldRatio;
      own.add(
          new PlacementSolver.Option(
              segment.bytes() * growth / Prices.GIB * price.hourlyPerGib()
                  + segment.readsPerHour() * price.perRead(),
              segment.readsPerHour() * price.readMillis()));
    }
    candidates.add(candidate);
    options.add(own);
    readsPerHour += segment.readsPerHour();
  }

  /** The placement as it is. */
  PlacementPlan current() {
    return plan(new int[candidates.size()], total -> true);
  }

  /** The cheapest placement whose mean read takes at most so long. */
  PlacementPlan cheapest(double targetMillis) {
    double limit = targetMillis * readsPerHour;
    return plan(PlacementSolver.cheapest(options, limit), total -> total.waitMillis() <= limit);
  }

  /** The fastest placement that costs at most this much an hour. */
  PlacementPlan fastest(double budget) {
    return plan(PlacementSolver.fastest(options, budget), total -> total.hourlyCost() <= budget);
  }

  private PlacementPlan plan(int[] chosen, Predicate<PlacementSolver.Option> feasible) {
    Map<List<Object>, PlacementPlan.Move> moves = new LinkedHashMap<>();
    for (int i = 0; i < chosen.length; i++) {
      Candidate one = candidates.get(i);
      TierPlace from = one.segment().place();
      TierPlace to = one.places().get(chosen[i]);
      if (!to.equals(from)) {
        moves
            .computeIfAbsent(
                List.of(one.storage(), from, to),
                key ->
                    new PlacementPlan.Move(one.table(), one.storage(), from, to, new ArrayList<>()))
            .segments()
            .add(one.segment());
      }
    }
    PlacementSolver.Option total = PlacementSolver.total(options, chosen);
    return new PlacementPlan(
        total.hourlyCost(),
        readsPerHour == 0 ? 0 : total.waitMillis() / readsPerHour,
        feasible.test(total),
        List.copyOf(moves.values()));
  }
}
