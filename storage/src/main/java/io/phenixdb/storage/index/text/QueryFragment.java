package io.phenixdb.storage.index.text;

/**
 * A part of a query from which the stop words are removed. It remembers how many positions they
 * took at its ends, so that the distances of a phrase around it stay right.
 *
 * @param before the positions that were removed before the first word
 * @param after those after the last word; for an empty query both are its width
 */
record QueryFragment(TsQuery query, int before, int after) {
  /** One stop word. */
  static final QueryFragment STOP_WORD = of(new TsQuery.Empty());

  static QueryFragment of(TsQuery query) {
    return new QueryFragment(query, 0, 0);
  }

  private boolean isEmpty() {
    return query instanceof TsQuery.Empty;
  }

  QueryFragment negated() {
    return new QueryFragment(query.negated(), before, after);
  }

  QueryFragment and(QueryFragment right) {
    return joined(right, new TsQuery.And(query, right.query));
  }

  QueryFragment or(QueryFragment right) {
    return joined(right, new TsQuery.Or(query, right.query));
  }

  private QueryFragment joined(QueryFragment right, TsQuery both) {
    if (isEmpty() && right.isEmpty()) {
      return before > right.before ? this : right;
    }
    return isEmpty() ? right : right.isEmpty() ? this : of(both);
  }

  QueryFragment followedBy(QueryFragment right, int distance) {
    int gap = Math.min(after + distance + right.before, TsQuery.MAX_DISTANCE);
    if (isEmpty()) {
      return new QueryFragment(right.query, gap, right.isEmpty() ? gap : right.after);
    }
    return right.isEmpty()
        ? new QueryFragment(query, before, gap)
        : new QueryFragment(new TsQuery.Follows(query, right.query, gap), before, right.after);
  }
}
