package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.source.ServerAddress;
import io.phenixdb.migration.source.mysql.TlsOptions.Driver;
import io.phenixdb.migration.source.mysql.TlsOptions.Mode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Opens JDBC connections to a MySQL source with the protection that its URL asks for.
 *
 * @param driverVersion the major version of the JDBC driver
 */
record MySqlLogin(String url, TlsOptions tls, int driverVersion) {

  /** The login through the first driver that is installed. */
  static MySqlLogin of(ServerAddress address) {
    for (Driver driver : Driver.values()) {
      String url = driver.scheme() + "://" + address.hosts() + "/";
      try {
        int version = DriverManager.getDriver(url).getMajorVersion();
        return new MySqlLogin(url, TlsOptions.of(address.properties(), driver), version);
      } catch (SQLException _) {
        // The other driver may be there.
      }
    }
    throw new MigrationException(
        "MySQL and MariaDB need a JDBC driver, which PhenixDB does not include because of its license."
            + " Put the jar of MariaDB Connector/J (org.mariadb.jdbc:mariadb-java-client) or of MySQL"
            + " Connector/J into the folder extensions/ beside ./phenix.");
  }

  Connection open(Properties properties) throws SQLException {
    try {
      return connect(tls, properties);
    } catch (SQLException e) {
      String reason = String.valueOf(e.getMessage());
      if (tls.mode() == null && reason.contains("RSA public key")) {
        return openVerified(properties);
      }
      // MariaDB's driver has no such mode.
      if (tls.mode() == Mode.PREFERRED && reason.contains("ssl not enabled in the server")) {
        return connect(tls.with(Mode.DISABLED), properties);
      }
      throw e;
    }
  }

  /** An older driver would ignore {@code sslMode}, and connect without TLS. */
  private Connection connect(TlsOptions options, Properties properties) throws SQLException {
    int needed = options.driver() == Driver.MARIADB ? 3 : 8;
    if (driverVersion < needed && options.effectiveMode().compareTo(Mode.REQUIRED) >= 0) {
      throw new MigrationException("TLS needs version " + needed + " of the source's JDBC driver");
    }
    return DriverManager.getConnection(url, options.applyTo(properties));
  }

  /** MySQL's first login sends the password itself, so it needs TLS and a known server. */
  private Connection openVerified(Properties properties) throws SQLException {
    try {
      return connect(tls.with(Mode.VERIFY_IDENTITY), properties);
    } catch (SQLException e) {
      throw new SQLException(
          "the server wants the password over TLS. Add serverSslCert=FILE with the certificate of"
              + " its authority to the URL, or sslMode=trust to accept any certificate. A verified"
              + " connection failed: "
              + MigrationException.reason(e),
          e.getSQLState(),
          e.getErrorCode());
    }
  }
}
