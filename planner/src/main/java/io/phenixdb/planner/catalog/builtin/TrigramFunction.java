package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/** The terms of a trigram index, and those that its conditions look for. */
public enum TrigramFunction implements ExtendedFunction {
  /** The terms under which a text is kept. */
  TRIGRAM_TERMS(takes(VARCHAR).gives(DataType.array(BIGINT)).hidden()),
  /** Each text that matches a pattern of LIKE or ILIKE has all of these. */
  TRIGRAM_PATTERN_TERMS(takes(VARCHAR).gives(DataType.array(BIGINT)).hidden()),
  /** Each text that is similar to this one has at least one of these. */
  TRIGRAM_SIMILAR_TERMS(
      takes(VARCHAR).gives(DataType.array(BIGINT)).varying(Stability.SESSION).hidden());

  private final Declaration declaration;

  TrigramFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
