package io.phenixdb.executor.connection.forwarding;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.storage.engine.StorageEngine;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * A node of a cluster whose sessions forward their writes to the leader. It closes the database
 * that it wraps. Thread-safe.
 *
 * @param node a database that {@code EmbeddedDatabase} has opened
 */
public record ForwardingDatabase(Database node) implements Database {
  @Override
  public Session connect(String user) {
    return connect(Identity.of(user));
  }

  @Override
  public Session connect(Identity identity) {
    return new ForwardingSession(node, identity);
  }

  @Override
  public InstantSource clock() {
    return node.clock();
  }

  @Override
  public Databases databases() {
    return node.databases();
  }

  @Override
  public StorageEngine engine() {
    return node.engine();
  }

  @Override
  public FunctionRegistry functions() {
    return node.functions();
  }

  @Override
  public MeterRegistry metrics() {
    return node.metrics();
  }

  @Override
  public SystemSettings settings() {
    return node.settings();
  }

  @Override
  public ValueConversion values() {
    return node.values();
  }

  @Override
  public boolean cancel(long sessionId) {
    return node.cancel(sessionId);
  }

  @Override
  public int sessionCount() {
    return node.sessionCount();
  }

  @Override
  public void onNotedStatement(Consumer<PastStatement> listener) {
    node.onNotedStatement(listener);
  }

  @Override
  public void close() {
    node.close();
  }
}
