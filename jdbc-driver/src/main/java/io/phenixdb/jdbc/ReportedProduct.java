package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.ConnectionProperty;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Name and version that {@code DatabaseMetaData} gives the database. Programs that choose scripts
 * and dialects by them take PostgreSQL's when that name is reported.
 *
 * @param version as text, with the real one in it
 */
record ReportedProduct(String name, String version, int major, int minor) {
  private static final String POSTGRESQL = "PostgreSQL";

  /** The version that {@code SHOW server_version} tells too. */
  private static final int POSTGRESQL_MAJOR = 15;

  /** What the property {@code productName} asks for; 08001 when it names no product we know. */
  static ReportedProduct of(Properties properties) throws SQLException {
    String wanted = ConnectionProperty.PRODUCT_NAME.in(properties).strip();
    DriverRelease release = DriverRelease.CURRENT;
    if (wanted.equalsIgnoreCase("PhenixDB")) {
      return new ReportedProduct("PhenixDB", release.text(), release.major(), release.minor());
    }
    if (wanted.equalsIgnoreCase(POSTGRESQL)) {
      String version = POSTGRESQL_MAJOR + ".0 (PhenixDB " + release.text() + ")";
      return new ReportedProduct(POSTGRESQL, version, POSTGRESQL_MAJOR, 0);
    }
    throw SqlErrors.of(
        "08001", "property productName is '" + wanted + "'; it may be PhenixDB or PostgreSQL");
  }

  /** Whether the URL and the name of the driver are reported as PostgreSQL's too. */
  boolean postgresDriver() {
    return name.equals(POSTGRESQL);
  }
}
