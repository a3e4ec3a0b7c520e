package io.phenixdb.executor.session;

import io.phenixdb.planner.catalog.context.GeneratedKeys;

/** A session that prepares every statement through {@link #prepare(String, Preparation)}. */
public interface PreparingSession extends Session {
  @Override
  default PreparedStatement prepare(String sql) {
    return prepare(sql, GeneratedKeys.NONE);
  }

  @Override
  default PreparedStatement prepareOnce(String sql) {
    return prepare(sql, Preparation.once(0));
  }

  @Override
  default PreparedStatement prepare(String sql, GeneratedKeys generatedKeys) {
    return prepare(sql, Preparation.repeated(generatedKeys, 0));
  }

  @Override
  PreparedStatement prepare(String sql, Preparation how);
}
