package io.phenixdb.server.scripted;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.StorageEngine;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A database whose statements are a script: it answers in known ways and notes what it was asked,
 * so that driver and server are tested without an engine. See {@link ScriptedSession} for the
 * words.
 */
public final class ScriptedDatabase implements Database {
  final List<String> log = new CopyOnWriteArrayList<>();
  final List<Object> parameters = new CopyOnWriteArrayList<>();
  final AtomicInteger openResults = new AtomicInteger();
  private final CompositeMeterRegistry meters = new CompositeMeterRegistry();
  private final AtomicInteger sessions = new AtomicInteger();
  private volatile boolean closed;

  /** What happened so far, oldest first. */
  public List<String> log() {
    return log;
  }

  /** The values of the last execution that had any. */
  public List<Object> parameters() {
    return parameters;
  }

  /** Results that nobody has closed. */
  public int openResults() {
    return openResults.get();
  }

  /** Whether {@link #close} was called. */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public Session connect(Identity identity) {
    return connect(identity.user());
  }

  @Override
  public Session connect(String user) {
    log.add("connect " + user);
    return new ScriptedSession(this, sessions.incrementAndGet(), user);
  }

  @Override
  public StorageEngine engine() {
    return (StorageEngine)
        Proxy.newProxyInstance(
            StorageEngine.class.getClassLoader(),
            new Class<?>[] {StorageEngine.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("directory")) {
                return null;
              }
              if (method.getName().equals("catalog")) {
                return CatalogVersion.empty();
              }
              throw new UnsupportedOperationException(method.getName());
            });
  }

  @Override
  public FunctionRegistry functions() {
    throw new UnsupportedOperationException("a scripted database has no functions");
  }

  @Override
  public MeterRegistry metrics() {
    return meters;
  }

  @Override
  public SystemSettings settings() {
    return new SystemSettings(
        (EngineSettings)
            Proxy.newProxyInstance(
                EngineSettings.class.getClassLoader(),
                new Class<?>[] {EngineSettings.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("kept")) {
                    return Map.of();
                  }
                  throw new UnsupportedOperationException(method.getName());
                }));
  }

  @Override
  public ValueConversion values() {
    return new ValueConversion() {
      @Override
      public Object fromText(String text, DataType type) {
        throw new UnsupportedOperationException();
      }

      @Override
      public ValueConversion in(DatetimeInput datetimes) {
        return this;
      }

      @Override
      public @Nullable Object toJava(ColumnVector column, int row) {
        throw new UnsupportedOperationException();
      }

      @Override
      public @Nullable Object toLayout(@Nullable Object value, DataType type) {
        throw new UnsupportedOperationException();
      }

      @Override
      public ColumnVector toColumn(
          java.util.List<? extends java.util.List<? extends @Nullable Object>> lists,
          int from,
          int to,
          int index,
          DataType type) {
        throw new UnsupportedOperationException();
      }

      @Override
      public @Nullable String toText(ColumnVector column, int row) {
        return column.isNull(row)
            ? null
            : ((io.phenixdb.storage.column.batch.BytesColumn) column).string(row);
      }
    };
  }

  @Override
  public boolean cancel(long sessionId) {
    return false;
  }

  @Override
  public int sessionCount() {
    return 0;
  }

  @Override
  public void onNotedStatement(Consumer<PastStatement> listener) {
    // The script notes no statements.
  }

  @Override
  public void close() {
    closed = true;
    meters.close();
  }

  @Override
  public Databases databases() {
    throw new UnsupportedOperationException("there is one database");
  }
}
