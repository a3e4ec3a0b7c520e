package io.phenixdb.executor.system;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.ValueAtPercentile;
import io.phenixdb.executor.expression.lock.LockMonitor;
import io.phenixdb.executor.file.mirror.MirrorStatus;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.engine.report.TierUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Rows about what the engine holds and does now. */
record EngineRows(
    StorageEngine engine, SessionRegistry sessions, MeterRegistry meters, TierMirrors mirrors) {
  private static final double GIB = 1L << 30;

  /** The metrics that count the rows of all tables. */
  private static final Pattern ROW_METERS = Pattern.compile("phenix\\.(rows|tier)\\.");

  void tiers(Reading reading, RowSink sink) {
    record Row(TierUsage usage, TableDefinition table) {}
    List<Row> rows = new ArrayList<>();
    for (TableDefinition table : withHistories(reading)) {
      for (TierUsage usage : reading.execution().transaction().read(table).tierUsage()) {
        rows.add(new Row(usage, table));
      }
    }
    rows.sort(
        Comparator.comparing((Row row) -> row.usage().tier())
            .thenComparing(row -> row.table().name()));
    double price = engine.settings().current().remote().pricePerGib().doubleValue();
    for (Row row : rows) {
      RemoteUsage remote = engine.remoteUsage(row.table().id(), row.usage().place());
      sink.add(
          row.usage().place().name(),
          row.table().name().schema(),
          row.table().name().name(),
          row.usage().rows(),
          row.usage().bytes(),
          row.usage().segments(),
          remote == null ? null : remote.waitingBytes(),
          remote == null || price == 0 ? null : remote.storedBytes() / GIB * price);
    }
  }

  /** The tables that the user may count, each with its history table. */
  private static List<TableDefinition> withHistories(Reading reading) {
    Catalog catalog = reading.catalog();
    StatisticsAccess access = new StatisticsAccess(reading.execution());
    List<TableDefinition> tables = new ArrayList<>();
    for (TableDefinition table :
        catalog.tables().values().stream().filter(access::mayCount).toList()) {
      tables.add(table);
      SystemVersioning versioning = table.versioning();
      if (versioning != null) {
        tables.add(Objects.requireNonNull(catalog.table(versioning.historyTableId())));
      }
    }
    return tables;
  }

  void mirrors(Reading reading, RowSink sink) {
    for (MirrorStatus mirror : mirrors.statuses(reading.catalog())) {
      TableDefinition table = reading.catalog().table(mirror.tableId());
      if (table != null) {
        sink.add(
            mirror.tier().name().toUpperCase(Locale.ROOT),
            table.name().schema(),
            table.name().name(),
            mirror.address(),
            mirror.rows(),
            mirror.bytes(),
            mirror.files(),
            mirror.asOfMillis() == 0 ? null : localMicros(mirror.asOfMillis(), reading),
            mirror.problem());
      }
    }
  }

  /** One row, of a plain database too. */
  void encryption(Reading reading, RowSink sink) {
    EncryptionState state = engine.encryption();
    if (state == null) {
      sink.add(false, false, null, null, null);
    } else {
      sink.add(
          true,
          state.complete(),
          state.masterKey(),
          state.masterKeys(),
          String.join(", ", state.schemas()));
    }
  }

  void segments(Reading reading, RowSink sink) {
    for (SegmentInfo segment : engine.segments()) {
      TableDefinition table = reading.catalog().table(segment.tableId());
      if (table != null) {
        sink.add(
            table.name().schema(),
            table.name().name(),
            segment.segmentId(),
            segment.tier().name(),
            segment.rows(),
            segment.deletedRows(),
            segment.bytes(),
            segment.compacting() ? "COMPACTING" : "LIVE",
            segment.codec(),
            segment.createdMillis() == 0 ? null : localMicros(segment.createdMillis(), reading),
            segment.location());
      }
    }
  }

  void audit(Reading reading, RowSink sink) {
    for (EventJournal.AuditEvent event : engine.journal().auditTrail()) {
      sink.add(
          event.number(),
          localMicros(event.atMillis(), reading),
          event.kind(),
          event.actor(),
          event.detail(),
          event.hash(),
          event.database().isEmpty()
              ? reading.execution().sessions().databases().getFirst()
              : event.database());
    }
  }

  /** A row for each table of an event; those of tables that are gone are left out. */
  void accessEvents(Reading reading, RowSink sink) {
    engine
        .journal()
        .accesses(event -> {
          for (AccessEvent.TableAccess access : event.tables()) {
            TableDefinition table = reading.catalog().table(access.tableId());
            if (table != null) {
              sink.add(
                  localMicros(event.atMillis(), reading),
                  event.micros(),
                  event.sessionId() == 0 ? null : event.sessionId(),
                  event.transactionId() == 0 ? null : event.transactionId(),
                  table.name().schema(),
                  table.name().name(),
                  access.rowsByTier()[Tier.HOT.ordinal()],
                  access.rowsByTier()[Tier.WARM.ordinal()],
                  access.rowsByTier()[Tier.COLD.ordinal()],
                  Arrays.toString(access.rowIds()).replace(" ", ""));
            }
          }
        });
  }

  void sessions(Reading reading, RowSink sink) {
    Map<Long, LockInfo> waits = sessions.locks().waits();
    for (SessionInfo session : sessions.sessions()) {
      LockInfo wait = waits.get(session.id());
      boolean busy = !session.running().isEmpty();
      sink.add(
          session.id(),
          session.user(),
          session.schema(),
          session.applicationName(),
          busy ? "active" : "idle",
          session.inTransaction(),
          session.isolationText(),
          localMicros(session.connectedMillis(), reading),
          session.statements(),
          session.transactionMillis() == 0
              ? null
              : localMicros(session.transactionMillis(), reading),
          wait == null ? null : sessions.locks().describe(wait),
          wait == null ? null : localMicros(wait.waitStartMillis(), reading),
          wait == null ? null : LockMonitor.blockers(wait));
    }
  }

  void statements(Reading reading, RowSink sink) {
    long now = reading.execution().statementStart().toEpochMilli();
    for (SessionInfo session : sessions.sessions()) {
      for (StatementActivity statement : session.running()) {
        sink.add(
            session.id(),
            session.user(),
            statement.sql(),
            localMicros(statement.startedMillis(), reading),
            Math.max(0, now - statement.startedMillis()),
            statement.rowsDone(),
            statement.rowsTotal() < 0 ? null : statement.rowsTotal());
      }
    }
  }

  void recentStatements(Reading reading, RowSink sink) {
    for (PastStatement statement : sessions.history().statements()) {
      sink.add(
          statement.sessionId(),
          statement.user(),
          statement.sql(),
          localMicros(statement.startedMillis(), reading),
          statement.elapsedMicros(),
          statement.state(),
          statement.message(),
          statement.plan());
    }
  }

  static long localMicros(long epochMillis, Reading reading) {
    return DateTimes.toLocal(epochMillis * 1000, reading.execution().zone());
  }

  void metrics(Reading reading, RowSink sink) {
    List<Meter> sorted = new ArrayList<>(meters.getMeters());
    if (!new StatisticsAccess(reading.execution()).mayCountAll()) {
      sorted.removeIf(meter -> ROW_METERS.matcher(meter.getId().getName()).lookingAt());
    }
    sorted.sort(
        Comparator.comparing((Meter meter) -> meter.getId().getName())
            .thenComparing(meter -> tags(meter)));
    for (Meter meter : sorted) {
      String name = meter.getId().getName();
      String tags = tags(meter);
      for (Measurement measurement : meter.measure()) {
        sink.add(
            name,
            tags,
            measurement.getStatistic().name().toLowerCase(Locale.ROOT),
            measurement.getValue());
      }
      if (meter instanceof Timer timer) {
        for (ValueAtPercentile value : timer.takeSnapshot().percentileValues()) {
          sink.add(
              name,
              tags,
              "p" + Math.round(value.percentile() * 100),
              value.value(TimeUnit.SECONDS));
        }
      }
    }
  }

  private static String tags(Meter meter) {
    return StreamSupport.stream(meter.getId().getTagsAsIterable().spliterator(), false)
        .map((Tag tag) -> tag.getKey() + "=" + tag.getValue())
        .collect(Collectors.joining(","));
  }
}
