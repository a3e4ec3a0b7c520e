package io.phenixdb.migration.source.mysql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.source.ServerAddress;
import io.phenixdb.migration.source.mysql.TlsOptions.Driver;
import io.phenixdb.migration.source.mysql.TlsOptions.Mode;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class TlsOptionsTest {
  private static ServerAddress address(String parameters) {
    return ServerAddress.parse("mysql://localhost/shop?" + parameters, null);
  }

  private static Properties properties(String parameters, Driver driver) {
    ServerAddress address = address(parameters);
    return TlsOptions.of(address.properties(), driver).applyTo(address.properties(Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "user=ann, DISABLED, PREFERRED",
    "useSSL=false, DISABLED, DISABLED",
    "sslMode=PREFERRED, PREFERRED, PREFERRED",
    "sslMode=trust, REQUIRED, REQUIRED",
    "requireSSL=true, REQUIRED, REQUIRED",
    "useSsl, VERIFY_IDENTITY, REQUIRED",
    "useSSL=TRUE&trustServerCertificate=true, REQUIRED, REQUIRED",
    "useSSL=true&verifyServerCertificate=false, REQUIRED, REQUIRED",
    "useSSL=true&verifyServerCertificate=true, VERIFY_IDENTITY, VERIFY_CA",
    "sslMode=REQUIRED&verifyServerCertificate=true, VERIFY_CA, VERIFY_CA",
    "serverSslCert=ca.pem, VERIFY_CA, VERIFY_CA",
    "sslmode=verify-ca&useSSL=false, VERIFY_CA, VERIFY_CA",
    "ssl-mode=VERIFY_IDENTITY, VERIFY_IDENTITY, VERIFY_IDENTITY"
  })
  void theStrictestOptionWinsInAnySpelling(String parameters, Mode ofMariaDb, Mode ofMySql) {
    Map<String, String> given = address(parameters).properties();
    assertEquals(ofMariaDb, TlsOptions.of(given, Driver.MARIADB).effectiveMode());
    assertEquals(ofMySql, TlsOptions.of(given, Driver.MYSQL).effectiveMode());
  }

  @Test
  void eachDriverGetsTheModeInItsOwnWords() {
    assertEquals(
        Map.of("sslMode", "verify-full", "user", "ann"),
        properties("ssl-mode=VERIFY_IDENTITY&user=ann", Driver.MARIADB));
    assertEquals(
        Map.of("sslMode", "VERIFY_IDENTITY"), properties("sslmode=verify-full", Driver.MYSQL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"sslMode=verify", "sslMode=trust&sslmode=verify-ca", "serverSslCert=missing.pem"})
  void optionsThatCannotBeFollowedAreRefused(String parameters) {
    for (Driver driver : Driver.values()) {
      assertThrows(MigrationException.class, () -> properties(parameters, driver));
    }
  }
}
