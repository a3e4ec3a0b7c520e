package io.phenixdb.planner.plan.physical;

/**
 * The aggregate functions that the executor evaluates natively. NULL arguments are ignored except
 * by COUNT_ROWS and SINGLE_VALUE, and as the value of MIN_BY and MAX_BY.
 */
public enum AggregateFunction {
  /** COUNT(*); no argument. */
  COUNT_ROWS,
  COUNT,
  SUM,
  AVG,
  /**
   * A shard's part of an exact SUM or AVG: a wide DECIMAL with the argument's scale, which may use
   * all of its 128 bits.
   */
  PARTIAL_SUM,
  /** Arguments: a shard's sum, and its number of values; the AVG of all values. */
  MERGE_AVG,
  MIN,
  MAX,
  /** AND of booleans. */
  EVERY,
  /** OR of booleans. */
  ANY_TRUE,
  /** Any one value. */
  ANY_VALUE,
  /** The first argument where the second is smallest; rows where that is NULL do not count. */
  MIN_BY,
  /** The same where the second is largest. */
  MAX_BY,
  /** The only value of the group; 21000 when there are several rows. */
  SINGLE_VALUE,
  STDDEV_POP,
  STDDEV_SAMP,
  VAR_POP,
  VAR_SAMP,
  COVAR_POP,
  COVAR_SAMP,
  CORR,
  /**
   * Linear regression of the first argument (y) over the second (x); pairs with a NULL do not
   * count.
   */
  REGR_SLOPE,
  REGR_INTERCEPT,
  REGR_R2,
  REGR_AVGX,
  REGR_AVGY,
  REGR_SXX,
  REGR_SYY,
  REGR_SXY,
  /** 0 without a pair. */
  REGR_COUNT,
  /**
   * A bit an argument, the first the highest: 1 where the grouping set does not keep the column.
   */
  GROUPING,
  /** The most frequent value; the first of them in order. */
  MODE,
  /** PERCENTILE_CONT of 0.5. */
  MEDIAN,
  /** Argument: fraction from 0 to 1; over the call's ordering, between the nearest two values. */
  PERCENTILE_CONT,
  /** Argument: fraction from 0 to 1; over the call's ordering, the first value at or above it. */
  PERCENTILE_DISC,
  /** A sketch of numbers for percentiles, as bytes; NaN does not count. */
  PERCENTILE_AGG,
  /** Arguments: number, fraction; that percentile of such a sketch. */
  APPROX_QUANTILE,
  /** Arguments: [buckets,] value; a sketch for counting distinct values, as bytes. */
  HYPERLOGLOG,
  /** Arguments: one or more values; the count of such a sketch, 0 without a row. */
  APPROX_COUNT_DISTINCT,
  /** Arguments: 'LOCF' or 'Linear', time, number; what a time-weighted average needs, as bytes. */
  TIME_WEIGHT,
  /** Merges the bytes of one of the aggregates that give a summary. */
  ROLLUP,
  BIT_AND,
  BIT_OR,
  BIT_XOR,
  /** Arguments: text [, separator]; honours the call's ordering. */
  LISTAGG,
  ARRAY_AGG,
  /** Component-wise sum and mean of vectors. */
  VECTOR_SUM,
  /** The sum of the Paillier ciphertexts of an encrypted column. */
  PAILLIER_SUM,
  VECTOR_AVG,
  /** A Java aggregate, which the call names. It honours the call's ordering. */
  REGISTERED,
  /** Arguments: time, number; the increase and the resets of a counter, as bytes. */
  COUNTER_AGG,
  /** Arguments: time, text; the time that a series spends in each state, as bytes. */
  STATE_AGG,
  /** Arguments: number, minimum, maximum, buckets; an array of counts. */
  HISTOGRAM,
  /** Arguments: time, number, points; so many rows of a time and a value, for a chart. */
  LTTB;

  /** Whether the result shows the order of the rows. */
  public boolean isOrderSensitive() {
    return this == LISTAGG || this == ARRAY_AGG || this == REGISTERED;
  }
}
