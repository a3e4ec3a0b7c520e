package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.server.oidc.OpenIdProvider;
import io.phenixdb.storage.engine.StorageOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Capability tokens and OpenID Connect tokens, on each port of a server. */
@Tag("long")
class TokenLoginTest {
  private static final String NORTH =
      "CREATE TOKEN north FOR ROLE app ON ticket, open_ticket ALLOW SELECT, INSERT SET app.tenant = 'north'";

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  @TempDir private Path folder;
  private RunningServer running;

  @BeforeEach
  void createTenants() {
    start();
    running.run(
        "CREATE USER admin PASSWORD 'of admin' SUPERUSER",
        "CREATE USER app PASSWORD 'of app'",
        "CREATE ROLE other",
        "GRANT other TO app",
        "CREATE TABLE ticket (id INT PRIMARY KEY, tenant TEXT)",
        "INSERT INTO ticket VALUES (1, 'north'), (2, 'south')",
        "CREATE POLICY own ON ticket USING (tenant = current_setting('app.tenant'))",
        "ALTER TABLE ticket ENABLE ROW LEVEL SECURITY",
        "CREATE TABLE salary (id INT PRIMARY KEY)",
        "CREATE VIEW salaries AS SELECT * FROM salary",
        "CREATE VIEW open_ticket AS SELECT 7 + COUNT(*) AS n FROM salary",
        "CREATE FUNCTION paid() RETURNS BIGINT LANGUAGE sql SECURITY DEFINER AS $$ SELECT COUNT(*) FROM salary $$",
        "CREATE FUNCTION inlined() RETURNS BIGINT RETURN (SELECT COUNT(*) FROM salary)",
        "CREATE FUNCTION south() RETURNS INT LANGUAGE plpgsql SET app.tenant = 'south' AS $$ BEGIN RETURN (SELECT id FROM ticket); END $$",
        "GRANT ALL ON ALL TABLES IN SCHEMA main TO app",
        "GRANT CREATE ON SCHEMA main TO app");
  }

  private void start() {
    StorageOptions usual = StorageOptions.at(folder.resolve("memory"));
    InstantSource clock = now::get;
    StorageOptions storage =
        new StorageOptions(
            usual.directory(),
            true,
            usual.durability(),
            usual.groupMillis(),
            usual.segmentRows(),
            null,
            false,
            clock.withZone(ZoneOffset.UTC),
            usual.operations(),
            usual.hotMemory(),
            false);
    Database database =
        EmbeddedDatabase.open(
            new DatabaseOptions(storage, DatabaseOptions.inMemory().memoryBytes()));
    running =
        new RunningServer(
            database,
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0)));
  }

  @AfterEach
  void stop() {
    running.close();
  }

  private Connection jdbc(String user, String password) throws SQLException {
    return DriverManager.getConnection(running.server().jdbcUrl(), user, password);
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }

  private String asAdmin(String sql) throws SQLException {
    try (Connection admin = jdbc("admin", "of admin")) {
      return value(admin, sql);
    }
  }

  private static String state(Connection connection, String sql) {
    return assertThrows(SQLException.class, () -> value(connection, sql), sql).getSQLState();
  }

  @Test
  void aReadOnlyTokenHasNoSideEffects() throws SQLException {
    running.run(
        "CREATE SEQUENCE numbers",
        "CREATE VIEW drawing AS SELECT nextval('numbers')",
        "CREATE VIEW rewinding AS SELECT setval('numbers', 9)",
        "CREATE VIEW ringing AS SELECT pg_notify('jobs', '')");
    String token = asAdmin("CREATE TOKEN reader ALLOW SELECT");
    try (Connection driver = jdbc("", token);
        Connection postgres = running.connect("user", "admin", "password", token)) {
      for (String sql :
          List.of(
              "SELECT pg_notify('jobs', '')",
              "DO $$ BEGIN PERFORM pg_notify('jobs', ''); END $$",
              "SELECT * FROM ringing",
              "SELECT nextval('numbers')",
              "SELECT setval('numbers', 9)",
              "SELECT * FROM drawing",
              "SELECT * FROM rewinding",
              "SELECT pg_advisory_lock(1)",
              "SELECT pg_try_advisory_xact_lock_shared(1)",
              "SELECT pg_stat_statements_reset()",
              "SELECT pg_terminate_backend(0)",
              "SELECT * FROM salary FOR UPDATE",
              "SET SESSION AUTHORIZATION app")) {
        assertEquals("42501", state(driver, sql), sql);
        assertEquals("42501", state(postgres, sql), sql);
      }
    }
  }

  @Test
  void aNarrowedTokenNotifiesOnlyThroughATrigger() throws SQLException {
    running.run(
        "CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_notify('jobs', ''); RETURN NEW; END $$",
        "CREATE TRIGGER told AFTER INSERT ON ticket FOR EACH ROW EXECUTE FUNCTION tell()");
    try (Connection north = jdbc("", asAdmin(NORTH))) {
      assertEquals("3", value(north, "INSERT INTO ticket VALUES (3, 'north') RETURNING id"));
      assertEquals("42501", state(north, "SELECT pg_notify('jobs', '')"));
    }
  }

  @Test
  void onlyASuperuserSetsTheSessionAuthorization() throws SQLException {
    try (Connection app = jdbc("app", "of app")) {
      assertEquals("42501", state(app, "SET SESSION AUTHORIZATION other"));
      assertEquals(
          "42501", state(app, "SELECT set_config('session_authorization', 'admin', false)"));
    }
  }

  private String loginState(String token) {
    return assertThrows(SQLException.class, () -> jdbc("", token)).getSQLState();
  }

  private String post(String path, String token, String body) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + running.server().port() + path))
              .header("Authorization", "Bearer " + token)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  private void assertNorthOnEveryPort(String role, String token) throws Exception {
    String sql = "SELECT string_agg(tenant, ',') FROM ticket";
    try (Connection own = jdbc("", token);
        Connection postgres = running.connect("user", role, "password", token)) {
      assertEquals("north", value(own, sql));
      assertEquals("north", value(postgres, sql));
      assertEquals("42501", state(postgres, "SET app.tenant = 'south'"));
    }
    assertTrue(post("/sql", token, "{\"sql\": \"" + sql + "\"}").contains("\"north\""));
    assertTrue(post("/console/api/login", token, "{}").contains("\"user\":\"" + role + "\""));
    assertTrue(
        post(
                "/",
                token,
                "{\"request\": \"openConnection\", \"connectionId\": \""
                    + UUID.randomUUID()
                    + "\"}")
            .contains("\"openConnection\""));
  }

  @Test
  void aTokenLogsInOnEveryPortAfterANewPasswordAndARestart() throws Exception {
    String token = asAdmin(NORTH);
    asAdmin("ALTER USER app PASSWORD 'another'");
    stop();
    start();
    assertNorthOnEveryPort("app", token);
    running.connect("user", "app", "password", "another").close();
    String signature = token.substring(token.lastIndexOf('.') + 1);
    assertFalse(Files.readString(folder.resolve("memory/MANIFEST.json")).contains(signature));
    assertThrows(SQLException.class, () -> asAdmin("SELECT missing, '" + token + "'"));
    assertEquals(
        "0",
        asAdmin(
            "SELECT COUNT(*) FROM sys.recent_statements r WHERE CAST(row_to_json(r) AS TEXT) LIKE '%"
                + signature
                + "%'"));
  }

  @Test
  void aRestoredBackupAcceptsItsTokens() throws Exception {
    String token = asAdmin(NORTH);
    asAdmin("BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    asAdmin(
        "RESTORE DATABASE FROM '"
            + folder.resolve("backup")
            + "' TO '"
            + folder.resolve("restored")
            + "'");
    try (Connection restored =
        DriverManager.getConnection("jdbc:phenix:" + folder.resolve("restored"), "", token)) {
      assertEquals("north", value(restored, "SELECT string_agg(tenant, ',') FROM ticket"));
    }
  }

  @Test
  void noStatementWidensAToken() throws Exception {
    try (Connection north = jdbc("app", asAdmin(NORTH))) {
      for (String sql :
          List.of(
              "SET app.tenant = 'south'",
              "SELECT set_config('APP.tenant', 'south', true)",
              "SET ROLE other",
              "SELECT set_config('role', 'other', false)",
              "SELECT south()",
              "SELECT * FROM salary",
              "SELECT * FROM salaries",
              "SELECT paid()",
              "SELECT inlined()",
              "COPY salary TO STDOUT",
              "SELECT * FROM TABLE(CHANGES('salary'))",
              "DO $$ BEGIN INSERT INTO salary VALUES (1); END $$",
              "DELETE FROM ticket",
              "TRUNCATE ticket",
              "INSERT INTO ticket VALUES (3, 'south')",
              "CREATE VIEW mine AS SELECT 1",
              "ALTER USER app PASSWORD 'mine'",
              "LISTEN news",
              "SELECT pg_terminate_backend(0)",
              "CREATE TOKEN ON salary",
              "CREATE TOKEN ALLOW DELETE",
              "CREATE TOKEN SET app.tenant = 'south'",
              "CREATE TOKEN FOR ROLE admin")) {
        assertEquals("42501", state(north, sql), sql);
      }
      for (String sql : List.of("RESET app.tenant", "RESET ALL", "DISCARD ALL")) {
        value(north, sql);
        assertEquals("north", value(north, "SELECT string_agg(tenant, ',') FROM ticket"));
      }
      assertEquals("7", value(north, "SELECT n FROM open_ticket"));
    }
    try (Connection admin = jdbc("", asAdmin("CREATE TOKEN ON ticket ALLOW SELECT"))) {
      for (String sql :
          List.of(
              "SELECT * FROM salary",
              "DELETE FROM ticket",
              "SELECT * FROM sys.dump",
              "CHECKPOINT")) {
        assertEquals("42501", state(admin, sql), sql);
      }
    }
  }

  @Test
  void aDerivedTokenSharesTheRateAndTheRevocationOfItsParent() throws Exception {
    try (Connection parent = jdbc("", asAdmin(NORTH + " RATE 20"))) {
      String derived = value(parent, "CREATE TOKEN ALLOW SELECT EXPIRES IN '2 days'");
      assertEquals("1", asAdmin("SELECT COUNT(DISTINCT expires_at) FROM sys.tokens"));
      try (Connection child = jdbc("", derived)) {
        assertEquals("42501", state(child, "INSERT INTO ticket VALUES (3, 'north')"));
        assertEquals("42501", state(child, "REVOKE TOKEN north"));
        now.set(now.get().plusSeconds(1));
        for (int i = 0; i < 20; i++) {
          value(parent, "SELECT 1");
        }
        assertEquals("53400", state(child, "SELECT 1"));
        now.set(now.get().plusSeconds(1));
        assertEquals("1", value(child, "SELECT id FROM ticket"));
        asAdmin("REVOKE TOKEN north");
        assertEquals("08003", state(child, "SELECT 1"));
      }
      assertEquals("28P01", loginState(derived));
    }
  }

  @Test
  void anIdleSessionEndsWhenItsTokenExpires() throws Exception {
    String token = asAdmin(NORTH + " EXPIRES IN INTERVAL '5' MINUTE");
    Session session =
        running
            .database()
            .connect(new Login(running.database(), LoginRule.SERVER).authenticate("", token));
    CompletableFuture<String> ended = new CompletableFuture<>();
    session.onEnd(ended::complete);
    now.set(now.get().plusSeconds(300));
    assertEquals("the token has expired", ended.get());
    assertEquals("28000", loginState(token));
  }

  @Test
  void aChangedTokenIsRefused() throws Exception {
    String token = asAdmin(NORTH);
    for (int i = 3; i < token.length(); i += 17) {
      if (token.charAt(i) != '.') {
        assertEquals(
            "28P01",
            loginState(
                token.substring(0, i)
                    + (token.charAt(i) == 'A' ? 'B' : 'A')
                    + token.substring(i + 1)));
      }
    }
    assertEquals(
        "28P01", assertThrows(SQLException.class, () -> jdbc("admin", token)).getSQLState());
  }

  @Test
  void theTokenOfAnOpenIdProviderMapsToARoleAndATenant() throws Exception {
    running.run("CREATE USER staff", "GRANT SELECT ON ticket TO staff");
    ECKey key = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
    HttpServer provider =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    provider.createContext(
        "/",
        exchange -> {
          String answer =
              exchange.getRequestURI().getPath().equals("/keys")
                  ? new JWKSet(key).toString()
                  : "{\"issuer\": \"%s\", \"jwks_uri\": \"%s/keys\"}".formatted(issuer, issuer);
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    provider.start();
    try {
      restartTrusting(running.database(), issuer);
      JWTClaimsSet claims =
          new JWTClaimsSet.Builder()
              .issuer(issuer)
              .audience("phenix")
              .expirationTime(Date.from(now.get().plusSeconds(60)))
              .claim("org", "north")
              .claim("realm", Map.of("roles", List.of("unknown", "staff")))
              .build();
      String token = signed(claims, key);
      assertNorthOnEveryPort("staff", token);
      JWTClaimsSet large =
          new JWTClaimsSet.Builder(claims)
              .claim("groups", Collections.nCopies(200, "g".repeat(36)))
              .build();
      assertNorthOnEveryPort("staff", signed(large, key, new JOSEObjectType("application/at+jwt")));
      assertEquals("28P01", loginState(new PlainJWT(claims).serialize()));
      assertEquals(
          "28P01",
          loginState(signed(claims, new ECKeyGenerator(Curve.P_256).keyID("one").generate())));
      for (String name : List.of("aud", "iss", "exp", "org")) {
        assertEquals(
            "28P01",
            loginState(signed(new JWTClaimsSet.Builder(claims).claim(name, null).build(), key)),
            name);
      }
      assertThrows(SQLException.class, () -> jdbc("admin", token));
      try (Connection staff = jdbc("", token)) {
        now.set(now.get().plusSeconds(60));
        assertEquals("08003", state(staff, "SELECT 1"));
      }
    } finally {
      provider.stop(0);
    }
  }

  private void restartTrusting(Database database, String issuer) {
    running.server().close();
    running =
        new RunningServer(
            database,
            PhenixServer.start(
                database,
                ServerOptions.onLoopback(0).withPostgresPort(0),
                new OpenIdProvider.Options(
                    URI.create(issuer), "phenix", "realm.roles", Map.of("app.tenant", "org")),
                _ -> SettingSource.PROGRAM));
  }

  /** No token is sent, so the provider is never asked. */
  @Test
  void aServerWithAProviderStartsWithItsLoginRequired() {
    running.close();
    running = RunningServer.start();
    running.run("CREATE ROLE app LOGIN");
    restartTrusting(running.database(), running.server().httpUrl());
    assertEquals("28000", assertThrows(SQLException.class, () -> jdbc("", "")).getSQLState());
    assertEquals("28P01", assertThrows(SQLException.class, () -> jdbc("app", "")).getSQLState());
    assertEquals(
        "28P01",
        assertThrows(SQLException.class, () -> running.connect("user", "app", "password", "x"))
            .getSQLState());
  }

  private static String signed(JWTClaimsSet claims, ECKey key) throws Exception {
    return signed(claims, key, JOSEObjectType.JWT);
  }

  private static String signed(JWTClaimsSet claims, ECKey key, JOSEObjectType type)
      throws Exception {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).type(type).build(),
            claims);
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }
}
