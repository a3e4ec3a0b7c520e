package io.phenixdb.jdbc.url;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The connection properties, given in the URL or in the {@code Properties} of {@code connect}. */
public enum ConnectionProperty {
  USER("user", "", "name of the user"),
  PASSWORD("password", "", "the user's password"),
  CREATE("create", "true", "whether an absent directory becomes a new database"),
  READ_ONLY(
      "readOnly",
      "false",
      "whether the connection only reads; a directory that it opens need not be writable"),
  SYNCHRONOUS_COMMIT(
      "synchronousCommit",
      "on",
      "when commits are acknowledged by a database that this connection opens: on, group, off"),
  MEMORY_LIMIT(
      "memoryLimit", "", "the heap that the embedded databases of this JVM share, such as 256MB"),
  CLOSE_DELAY(
      "closeDelay",
      "0",
      "seconds that an embedded database stays open without connections, -1 for no end"),
  ENCRYPTION_KEY(
      "encryptionKey",
      "",
      "file of the master keys that a database in a directory is encrypted with"),
  COLUMN_KEY_FILE("columnKeyFile", "", "file of the key that the driver encrypts columns with"),
  ENCRYPTED_COLUMNS(
      "encryptedColumns",
      "",
      "the columns that the driver encrypts, such as ssn:deterministic,pay:additive"),
  DATABASE("database", "", "a database that CREATE DATABASE has made; the main one if empty"),
  SCHEMA("schema", "main", "the schema that unqualified names are looked up in first"),
  CURRENT_SCHEMA("currentSchema", "", "the schemas of the search path between commas"),
  SSL("ssl", "false", "whether the server is reached over TLS"),
  SSL_TRUST(
      "sslTrust",
      "",
      "file of the certificates that are trusted, PEM or PKCS12; the JVM's own if empty"),
  SSL_TRUST_PASSWORD("sslTrustPassword", "", "password of a PKCS12 file in sslTrust"),
  SSL_KEY("sslKey", "", "file of the client's key, PKCS12 or PEM (PKCS8)"),
  SSL_KEY_PASSWORD("sslKeyPassword", "", "password of a PKCS12 file in sslKey"),
  SSL_CERTIFICATE("sslCertificate", "", "file of the client's certificates where sslKey is PEM"),
  TARGET_SERVER_TYPE(
      "targetServerType",
      "",
      "which of several servers is connected to: primary, secondary, preferSecondary or any; primary"
          + " if the URL names several"),
  ROUTING(
      "routing",
      "statements",
      "what is sent to the node of its shard: statements, transactions or off"),
  FETCH_SIZE("fetchSize", "10000", "rows that are sent at a time, 1 to 1,000,000"),
  CONNECT_TIMEOUT("connectTimeout", "10000", "longest wait for a connection in milliseconds"),
  SOCKET_TIMEOUT("socketTimeout", "0", "longest wait for an answer in milliseconds, 0 for none"),
  TIME_ZONE(
      "timeZone", "", "zone of the session and of java.sql's dates and times; the JVM's if empty"),
  PRODUCT_NAME(
      "productName", "PostgreSQL", "what metadata calls the database: PostgreSQL or PhenixDB"),
  COMPATIBILITY(
      "compatibility",
      "none",
      "postgresql for the schema public, transactions that an error aborts, and pgjdbc's classes"),
  DEFAULT_ISOLATION(
      "defaultIsolation",
      "",
      "the isolation level of a new connection: read_committed, repeatable_read or serializable"),
  ALLOW_MULTI_QUERIES("allowMultiQueries", "true", "whether one text may hold several statements"),
  PLAIN_TYPES(
      "plainTypes",
      "false",
      "whether metadata names no column type that some programs do not know, such as arrays");

  /** The login property in which the driver sends the time zone of its session. */
  public static final String SESSION_ZONE = "sessionZone";

  /** Is sent instead for a zone that yields to one of the database or the role. */
  public static final String CLIENT_ZONE = "clientZone";

  private final String propertyName;
  private final String defaultValue;
  private final String description;

  ConnectionProperty(String propertyName, String defaultValue, String description) {
    this.propertyName = propertyName;
    this.defaultValue = defaultValue;
    this.description = description;
  }

  /** The name as users write it. */
  public String propertyName() {
    return propertyName;
  }

  /** The property of a name, case-insensitive. */
  public static Optional<ConnectionProperty> named(String name) {
    return Arrays.stream(values())
        .filter(property -> property.propertyName.equalsIgnoreCase(name))
        .findFirst();
  }

  /** The value in a set of properties, or the default. */
  public String in(Properties properties) {
    return properties.getProperty(propertyName, defaultValue);
  }

  /**
   * The value as a number.
   *
   * @throws SQLException 08001 when it is none or out of bounds
   */
  public int number(Properties properties, int min, int max) throws SQLException {
    String text = in(properties);
    try {
      int value = Integer.parseInt(text.strip());
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException e) {
      // Answered below, together with numbers out of bounds.
    }
    throw SqlErrors.of(
        "08001",
        "property " + propertyName + " is '" + text + "', not a number from " + min + " to " + max);
  }

  /**
   * The value as a time zone, its name in any case, or null when none is given.
   *
   * @throws SQLException 08001 when there is no such zone
   */
  public @Nullable TimeZone zone(Properties properties) throws SQLException {
    String text = in(properties).strip();
    if (text.isEmpty()) {
      return null;
    }
    String name =
        Arrays.stream(TimeZone.getAvailableIDs())
            .filter(text::equalsIgnoreCase)
            .findFirst()
            .orElse(text);
    try {
      return TimeZone.getTimeZone(ZoneId.of(name, ZoneId.SHORT_IDS));
    } catch (DateTimeException e) {
      throw SqlErrors.of(
          "08001",
          "property "
              + propertyName
              + " is '"
              + text
              + "', no zone such as Europe/Berlin or +02:00",
          e);
    }
  }

  /** The value as a flag: true only for {@code true}. */
  public boolean flag(Properties properties) {
    return Boolean.parseBoolean(in(properties));
  }

  /** What {@code Driver.getPropertyInfo} tells. */
  public DriverPropertyInfo info(Properties properties) {
    DriverPropertyInfo info = new DriverPropertyInfo(propertyName, in(properties));
    info.description = description;
    if (defaultValue.equals("true") || defaultValue.equals("false")) {
      info.choices = new String[] {"true", "false"};
    }
    return info;
  }
}
