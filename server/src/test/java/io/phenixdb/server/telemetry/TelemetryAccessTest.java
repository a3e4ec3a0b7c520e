package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Telemetry has the logins, privileges and row policies of an INSERT. */
class TelemetryAccessTest {
  private static final String AUTHORIZATION = "Authorization";

  @AutoClose private final Receiver receiver = Receiver.start();
  private String agent;

  @BeforeEach
  void createRoles() throws Exception {
    receiver.store("m,tenant=a v=1 1");
    receiver.run(
        "CREATE USER admin PASSWORD 'secret' SUPERUSER",
        "CREATE USER agent PASSWORD 'secret'",
        "REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    agent = token("");
  }

  private String token(String limits) {
    return "Token " + receiver.run("CREATE TOKEN FOR ROLE agent " + limits).split(", ", -1)[0];
  }

  private String forbidden(String lines, String login) throws Exception {
    HttpResponse<String> answer = receiver.write(lines, AUTHORIZATION, login);
    assertEquals(403, answer.statusCode(), answer.body());
    return answer.body();
  }

  @Test
  void aLoginIsNeededInOneOfInfluxDbsForms() throws Exception {
    byte[] line = "m v=2 2".getBytes(StandardCharsets.UTF_8);
    assertEquals(401, receiver.post("/write", line).statusCode());
    assertEquals(401, receiver.post("/write?u=admin&p=wrong", line).statusCode());
    assertEquals(401, receiver.post("/v1/metrics", line, AUTHORIZATION, "Token x").statusCode());
    assertEquals("1", receiver.run("SELECT count(*) FROM m"));
    assertEquals(204, receiver.post("/write?u=admin&p=secret", line).statusCode());
    receiver.store("m v=3 3", AUTHORIZATION, "Token admin:secret");
    assertEquals("3", receiver.run("SELECT count(*) FROM m"));
  }

  @Test
  void aRoleWithoutThePrivilegeWritesNothingAndLearnsNoType() throws Exception {
    assertFalse(forbidden("m v=2 2\nm v=\"text\" 3", agent).contains("DOUBLE"));
    assertEquals("1", receiver.run("SELECT count(*) FROM m"));
  }

  @Test
  void onlyTheLinesThatNeedAForbiddenChangeAreRefused() throws Exception {
    receiver.run("GRANT INSERT ON m TO agent");
    String answer = forbidden("m v=2 2\nm v=3,more=1 3\nother v=1 4", agent);
    assertTrue(answer.contains("1 stored, 2 refused"), answer);
    assertEquals("3.0, NULL", receiver.run("SELECT sum(v), to_regclass('other') FROM m"));
  }

  @Test
  void aRoleThatMayOnlyInsertCanRetryButNotOverwrite() throws Exception {
    receiver.run("GRANT INSERT ON m TO agent");
    receiver.store("m,tenant=a v=9 1\nm v=2 2", AUTHORIZATION, agent);
    assertEquals("3.0", receiver.run("SELECT sum(v) FROM m"));
    receiver.run("GRANT SELECT, UPDATE ON m TO agent");
    receiver.store("m,tenant=a v=9 1", AUTHORIZATION, token("ON m ALLOW SELECT, INSERT"));
    receiver.store("m,tenant=a v=9 1", AUTHORIZATION, token("ON m ALLOW INSERT"));
    assertEquals("3.0", receiver.run("SELECT sum(v) FROM m"));
    receiver.store("m,tenant=a v=9 1", AUTHORIZATION, agent);
    assertEquals("11.0", receiver.run("SELECT sum(v) FROM m"));
  }

  @Test
  void aDuplicateOfAnotherKeyIsNoRetry() throws Exception {
    receiver.run("GRANT INSERT ON m TO agent", "ALTER TABLE m ADD UNIQUE (v)");
    assertEquals(400, receiver.write("m v=1 2", AUTHORIZATION, agent).statusCode());
  }

  @Test
  void rowPoliciesRefuseTheLinesOfOtherTenants() throws Exception {
    receiver.run(
        "GRANT SELECT, INSERT, UPDATE ON m TO agent",
        "ALTER TABLE m ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY own ON m USING (tenant = current_setting('app.tenant'))");
    String answer =
        forbidden(
            "m,tenant=b v=2 1\nm,tenant=a v=9 1\nm,tenant=a v=9 2", token("SET app.tenant = 'b'"));
    assertTrue(answer.contains("1 stored, 2 refused): line 2: "), answer);
    assertEquals("a, 1.0 | b, 2.0", receiver.run("SELECT tenant, v FROM m ORDER BY 1"));
  }

  @Test
  void tablesAreCreatedInTheSchemaOfTheRoleAndBelongToIt() throws Exception {
    receiver.run("CREATE SCHEMA own AUTHORIZATION agent", "ALTER ROLE agent SET search_path = own");
    receiver.store("m v=5 1", AUTHORIZATION, agent);
    assertEquals(
        "5.0, agent",
        receiver.run("SELECT v, tableowner FROM own.m, pg_tables WHERE schemaname = 'own'"));
  }
}
