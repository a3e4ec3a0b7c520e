package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.SessionMobility;
import io.phenixdb.executor.connection.forwarding.LocalSessions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.jdbc.wire.RoutingKey.Kind;
import io.phenixdb.jdbc.wire.RoutingKey.Part;
import io.phenixdb.planner.lowering.distribute.StatementKey;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Describes the distribution key of a statement to the driver. Confined to the statement. */
final class RoutingKeys {
  private @Nullable PlannedStatement described;
  private long catalogVersion;
  private @Nullable RoutingKey key;

  /** The key under the statement's present plan; null if it is not routed. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable RoutingKey of(PreparedStatement statement) {
    PreparedStatement local = LocalSessions.of(statement);
    SessionMobility.Planned plan = local == null ? null : SessionMobility.planned(local);
    if (plan == null) {
      return null;
    }
    // A plan outlasts changes that only the key depends on, such as a new trigger.
    if (plan.statement() != described || plan.catalog().version() != catalogVersion) {
      catalogVersion = plan.catalog().version();
      key = describe(plan.statement(), plan.catalog());
      described = plan.statement();
    }
    return key;
  }

  private static @Nullable RoutingKey describe(PlannedStatement statement, Catalog catalog) {
    PhysicalPlan plan =
        switch (statement) {
          case PlannedStatement.Query query -> query.plan();
          case PlannedStatement.Modification modification -> modification.plan();
          default -> null;
        };
    if (plan == null || !(StatementKey.of(plan, catalog) instanceof StatementKey key)) {
      return null;
    }
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < key.types().size(); i++) {
      DataType type = key.types().get(i);
      Kind kind = kind(type);
      if (kind == null) {
        return null;
      }
      switch (key.values().get(i)) {
        case Expression.Constant constant ->
            parts.add(new Part(Kind.CONSTANT, 0, 0, encoded(constant.value(), type)));
        // A fragment has further parameters, which the coordinator computes.
        case Expression.Parameter parameter
            when parameter.index() >= 0 && parameter.index() < statement.parameters().size() ->
            parts.add(new Part(kind, parameter.index(), type.scale(), new byte[0]));
        default -> {
          return null;
        }
      }
    }
    return new RoutingKey(parts, statement instanceof PlannedStatement.Query && !Effects.of(plan));
  }

  private static @Nullable Kind kind(DataType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL ->
          type.layout() == Layout.LONG ? Kind.NUMBER : null;
      case VARCHAR -> type.extension() == null ? Kind.VARCHAR : null;
      case CHAR -> Kind.CHAR;
      case VARBINARY -> Kind.VARBINARY;
      case UUID -> Kind.UUID;
      case DATE -> Kind.DATE;
      case TIMESTAMP -> Kind.TIMESTAMP;
      case TIMESTAMP_TZ -> Kind.TIMESTAMP_TZ;
      case BOOLEAN -> Kind.BOOLEAN;
      default -> null;
    };
  }

  private static byte[] encoded(@Nullable Object value, DataType type) {
    KeyEncoder encoder = new KeyEncoder();
    if (value instanceof byte[] bytes) {
      return encoder
          .append(type, new BytesColumn(type, bytes, new int[] {0, bytes.length}, null, 1), 0)
          .before();
    }
    return (value instanceof Long number ? encoder.appendLong(number) : encoder.appendNull())
        .before();
  }
}
