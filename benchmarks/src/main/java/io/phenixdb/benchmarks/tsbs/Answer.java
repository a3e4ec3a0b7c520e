package io.phenixdb.benchmarks.tsbs;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;

/**
 * A digest of a result that does not depend on the order of its rows.
 *
 * @param sum of the numbers, each weighted by its column and by the texts and times of its row
 */
record Answer(long rows, long labels, double sum) {

  /** Reads all rows. */
  static Answer of(ResultSet result) throws SQLException {
    int columns = result.getMetaData().getColumnCount();
    long rows = 0;
    long labels = 0;
    double sum = 0;
    for (; result.next(); rows++) {
      long label = 1;
      double numbers = 0;
      for (int column = 1; column <= columns; column++) {
        switch (result.getObject(column)) {
          case null -> label *= 37;
          case Number number -> numbers += column * number.doubleValue();
          case Timestamp time ->
              label =
                  31 * label + Duration.between(Fleet.START, time.toLocalDateTime()).toSeconds();
          case Object text -> label = 31 * label + text.hashCode();
        }
      }
      labels += label * label;
      sum += numbers * (1 + Math.floorMod(label, 1_009));
    }
    return new Answer(rows, labels, sum);
  }

  /** Whether they are equal, except for the order in which fractions were added. */
  boolean agrees(Answer other) {
    return rows == other.rows
        && labels == other.labels
        && Math.abs(sum - other.sum) <= 1e-9 * Math.abs(sum);
  }
}
