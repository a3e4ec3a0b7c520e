package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.MigrationException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The protection that the URL of a MySQL source asks for. It applies to the JDBC connections and to
 * the connection that reads the binary log.
 *
 * <p>Each client ignores the options of the others, so all spellings are read here: those of
 * MariaDB Connector/J, MySQL Connector/J and the {@code mysql} program. The strictest option wins.
 *
 * @param mode null if the URL has no option about TLS
 */
record TlsOptions(Driver driver, @Nullable Mode mode, TrustedCertificates trusted) {
  private static final Set<String> MODE_OPTIONS =
      Set.of("sslmode", "ssl", "usessl", "requiressl", "verifyservercertificate");
  private static final Map<String, Mode> SWITCHES =
      Map.of(
          "requiressl", Mode.REQUIRED,
          "verifyservercertificate", Mode.VERIFY_CA,
          "sslverifyservercert", Mode.VERIFY_IDENTITY);

  /** The JDBC drivers, in the order of preference. */
  enum Driver {
    MARIADB,
    MYSQL;

    String scheme() {
      return "jdbc:" + name().toLowerCase(Locale.ROOT);
    }
  }

  /** MySQL's modes from the weakest to the strictest, with their names in MariaDB's driver. */
  enum Mode {
    DISABLED("disable"),
    PREFERRED("trust"),
    REQUIRED("trust"),
    VERIFY_CA("verify-ca"),
    VERIFY_IDENTITY("verify-full");

    private final String inMariaDb;

    Mode(String inMariaDb) {
      this.inMariaDb = inMariaDb;
    }

    boolean verifies() {
      return this == VERIFY_CA || this == VERIFY_IDENTITY;
    }
  }

  /** Reads the parameters of a URL. */
  static TlsOptions of(Map<String, String> parameters, Driver driver) {
    Map<String, String> options = new HashMap<>();
    parameters.forEach((name, value) -> {
      if (options.put(folded(name), value) instanceof String other && !other.equals(value)) {
        throw new MigrationException("the source's URL has two values for " + name);
      }
    });
    TrustedCertificates trusted = TrustedCertificates.of(options);
    List<Mode> asked = requestedModes(options, driver);
    if (asked.isEmpty() && !trusted.isDefault()) {
      asked.add(Mode.VERIFY_CA);
    }
    return new TlsOptions(driver, asked.isEmpty() ? null : Collections.max(asked), trusted);
  }

  private static List<Mode> requestedModes(Map<String, String> options, Driver driver) {
    List<Mode> modes = new ArrayList<>();
    if (options.get("sslmode") instanceof String name) {
      modes.add(named(name));
    }
    if (options.containsKey("usessl") || options.containsKey("ssl")) {
      modes.add(ofSwitch(options, driver));
    }
    SWITCHES.forEach((name, mode) -> {
      if (isOn(options, name)) {
        modes.add(mode);
      }
    });
    return modes;
  }

  private static String folded(String name) {
    return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
  }

  private static Mode named(String name) {
    return switch (folded(name)) {
      case "disable", "disabled", "false", "0" -> Mode.DISABLED;
      case "prefer", "preferred" -> Mode.PREFERRED;
      case "trust", "require", "required" -> Mode.REQUIRED;
      case "verifyca" -> Mode.VERIFY_CA;
      case "verifyfull", "verifyidentity", "true", "1" -> Mode.VERIFY_IDENTITY;
      default ->
          throw new MigrationException(
              "sslMode is '%s'; it may be disable, preferred, trust, verify-ca or verify-full"
                  .formatted(name));
    };
  }

  /** The older option {@code useSSL}, with which only MariaDB's driver verifies. */
  private static Mode ofSwitch(Map<String, String> options, Driver driver) {
    if (!isOn(options, "usessl") && !isOn(options, "ssl")) {
      return Mode.DISABLED;
    }
    if (driver == Driver.MYSQL
        || isOn(options, "trustservercertificate")
        || (options.containsKey("verifyservercertificate")
            && !isOn(options, "verifyservercertificate"))) {
      return TrustedCertificates.of(options).isDefault() ? Mode.REQUIRED : Mode.VERIFY_CA;
    }
    return isOn(options, "disablesslhostnameverification") ? Mode.VERIFY_CA : Mode.VERIFY_IDENTITY;
  }

  private static boolean isOn(Map<String, String> options, String name) {
    return options.get(name) instanceof String value
        && !List.of("false", "0", "no", "off").contains(value.toLowerCase(Locale.ROOT));
  }

  /** The mode of the URL, or else the default of the driver. */
  Mode effectiveMode() {
    return mode != null ? mode : driver == Driver.MYSQL ? Mode.PREFERRED : Mode.DISABLED;
  }

  TlsOptions with(Mode other) {
    return new TlsOptions(driver, other, trusted);
  }

  /** The properties of a connection, with these options in the words of the driver. */
  Properties applyTo(Properties given) {
    Properties properties = new Properties();
    for (String name : given.stringPropertyNames()) {
      if (!MODE_OPTIONS.contains(folded(name))
          && !TrustedCertificates.OPTIONS.contains(folded(name))) {
        properties.setProperty(name, given.getProperty(name));
      }
    }
    if (mode != null) {
      properties.setProperty("sslMode", driver == Driver.MYSQL ? mode.name() : mode.inMariaDb);
      if (mode.verifies()) {
        properties.putAll(driver == Driver.MYSQL ? trusted.forMySql() : trusted.forMariaDb());
      }
    }
    return properties;
  }
}
