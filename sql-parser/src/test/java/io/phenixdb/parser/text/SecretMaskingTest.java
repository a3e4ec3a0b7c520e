package io.phenixdb.parser.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskingTest {

  @Test
  void passwordsAreLeftOut() {
    assertEquals(
        "CREATE USER a PASSWORD '...' SUPERUSER",
        SecretMasking.of("CREATE USER a PASSWORD 'it''s' SUPERUSER"));
    assertEquals("alter role a password'...'", SecretMasking.of("alter role a password'x'"));
    assertEquals(
        "CREATE USER a PASSWORD /* ' */ -- '\n '...'",
        SecretMasking.of("CREATE USER a PASSWORD /* ' */ -- '\n E'x'"));
    assertEquals(
        "CREATE USER a PASSWORD '...'", SecretMasking.of("CREATE USER a PASSWORD 'no end"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER USER a PASSWORD $$hunter2$$",
        "ALTER USER a PASSWORD $x$ $$ hunter2 $x$ LOGIN",
        "ALTER USER a PASSWORD E'it\\'s hunter2'",
        "ALTER USER a PASSWORD U&'hunter2!0041' UESCAPE '!'",
        "ALTER/**/USER a PASSWORD /* a /* b */ c */ 'x'\n'hunter2'",
        "ALTER USER a PASSWORD 'it's hunter2'",
        "ALTER USER a PASSWORD 'it's--hunter2'",
        "ALTER USER a PASSWORD hunter2",
        "ALTER USER a PASSWORD = \"hunter2\"",
        "ALTER USER a PASWORD 'hunter2'",
        "CRAETE USER a IDENTIFIED BY hunter2",
        "CREATE USR a PASSWORD $$hunter2",
        "DO $$ BEGIN CREATE ROLE a PASSWORD 'hunter2'; END $$",
        "SELECT 1 -- CREATE USER a PASSWORD 'hunter2'",
        "SET app.api_key = hunter2",
        "SET LOCAL \"app.secret\" TO 'hunter2'",
        "SELECT set_config('app.token', 'hunter2', false)",
        "UPDATE account SET password = 'hunter2'",
        "SELECT 'host=db password=hunter2'",
        "BACKUP DATABASE TO 's3://key:hunter2@bucket/a'"
      })
  void noQuotingShowsASecret(String sql) {
    assertFalse(SecretMasking.of(sql).contains("hunter2"), SecretMasking.of(sql));
  }

  @Test
  void aSecretStaysHiddenInTextsThatAreCutAnywhere() {
    String sql = "CREATE USER a /* x */ PASSWORD $p$hunter2$p$ /* y */ SUPERUSER";
    for (int end = 0; end <= sql.length(); end++) {
      assertFalse(SecretMasking.of(sql.substring(0, end)).contains("hun"), sql.substring(0, end));
    }
  }

  @Test
  void theAuditOfASettingShowsNoSecret() {
    assertEquals("SET app.api_key = '...'", SecretMasking.ofSetting("SET", "app.api_key", "a 'b"));
    assertEquals("SET app.tenant = 7", SecretMasking.ofSetting("SET", "app.tenant", "7"));
  }

  @Test
  void otherTextsStay() {
    for (String sql :
        new String[] {
          "SELECT 'PASSWORD'",
          "SELECT password FROM t",
          "SELECT 1",
          "SET ROLE a",
          "SELECT user, 'a'",
          "SELECT tokenize('a')"
        }) {
      assertEquals(sql, SecretMasking.of(sql));
    }
  }
}
