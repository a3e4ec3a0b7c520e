package io.phenixdb.planner.optimizer.estimate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.RelFactories;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The handlers that Calcite generates are the oracle. */
class MetadataHandlersTest {
  private static final Map<String, BiFunction<RelMetadataQuery, RelNode, @Nullable Object>>
      QUESTIONS =
          Map.of(
              "rows", RelMetadataQuery::getRowCount,
              "most rows", RelMetadataQuery::getMaxRowCount,
              "least rows", RelMetadataQuery::getMinRowCount,
              "orders", RelMetadataQuery::collations,
              "keys", RelMetadataQuery::getUniqueKeys,
              "sizes", RelMetadataQuery::getAverageColumnSizes,
              "first unique", (query, node) -> query.areColumnsUnique(node, ImmutableBitSet.of(0)),
              "second unique", (query, node) -> query.areColumnsUnique(node, ImmutableBitSet.of(1)),
              "distinct",
                  (query, node) -> query.getDistinctRowCount(node, ImmutableBitSet.of(0), null),
              "predicates", (query, node) -> query.getPulledUpPredicates(node).pulledUpPredicates);

  private final HepPlanner planner = new HepPlanner(HepProgram.builder().build());
  private final RelOptCluster cluster =
      RelOptCluster.create(
          planner, new RexBuilder(new SqlTypeFactoryImpl(RelDataTypeSystem.DEFAULT)));
  private final RelBuilder builder = RelFactories.LOGICAL_BUILDER.create(cluster, null);
  private final RelMetadataQuery reflected = new RelMetadataQuery(MetadataHandlers.INSTANCE);

  /** Pushes a plan of two columns. */
  private RelBuilder plan(Random random, int depth) {
    if (depth == 0) {
      return builder.values(new String[] {"a", "b"}, 1, 5, 2, 5, 3, random.nextInt(7));
    }
    plan(random, depth - 1);
    return switch (random.nextInt(6)) {
      case 0 -> builder.filter(builder.lessThan(builder.field(1), builder.literal(6)));
      case 1 -> builder.project(builder.field(1), builder.field(0));
      case 2 -> builder.aggregate(builder.groupKey(0), builder.max(builder.field(1)));
      case 3 -> builder.sortLimit(0, 2, builder.field(random.nextInt(2)));
      case 4 -> plan(random, depth - 1).union(random.nextBoolean());
      default ->
          plan(random, depth - 1)
              .join(
                  random.nextBoolean() ? JoinRelType.INNER : JoinRelType.LEFT,
                  builder.equals(builder.field(2, 0, 0), builder.field(2, 1, 0)))
              .project(builder.field(0), builder.field(3));
    };
  }

  @Test
  void answersAreThoseOfGeneratedHandlers() {
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      RelNode plan = plan(random, 1 + i % 4).build();
      planner.setRoot(plan);
      for (RelNode node : List.of(plan, requireNonNull(planner.getRoot()))) {
        RelMetadataQuery generated = RelMetadataQuery.instance();
        QUESTIONS.forEach((name, question) ->
            assertEquals(
                question.apply(generated, node),
                question.apply(reflected, node),
                () -> name + " of " + plan.explain()));
      }
    }
  }

  @Test
  void anAnswerIsKeptUntilTheNodeChanges() {
    int[] asked = {0};
    RelNode node =
        new SingleRel(cluster, cluster.traitSet(), plan(new Random(1), 0).build()) {
          @Override
          public double estimateRowCount(RelMetadataQuery query) {
            return ++asked[0];
          }
        };
    assertEquals(1, reflected.getRowCount(node));
    assertEquals(1, reflected.getRowCount(node));
    reflected.clearCache(node);
    assertEquals(2, reflected.getRowCount(node));
  }
}
