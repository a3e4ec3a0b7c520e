package io.phenixdb.migration.source.mysql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LoggedStatementTest {
  private static void assertEffect(String expected, String... statements) {
    for (String sql : statements) {
      LoggedStatement.Effect effect = new LoggedStatement(sql, "db").effect();
      assertEquals(expected, effect.action() + " " + effect.names(), sql);
    }
  }

  @Test
  void commentsAndQuotesDoNotHideAStatement() {
    assertEffect(
        "TRUNCATE [db.t]",
        "#\nTRUNCATE t",
        "--\tx\ntruncate table `db` . t;",
        "/*M!100000 TRUNCATE*/t",
        "SET STATEMENT a = 1 FOR TRUNCATE \"t\"");
  }

  @Test
  void onlyKnownFormsAreHarmless() {
    assertEffect(
        "NONE []",
        "ALTER TABLE t ADD INDEX i (a, b), ALGORITHM = INPLACE",
        "ALTER TABLE db.t AUTO_INCREMENT = 5",
        "CREATE DEFINER = `a`@`b` TRIGGER x AFTER INSERT ON t FOR EACH ROW DELETE FROM t",
        "DROP /*!40005 TEMPORARY */ TABLE IF EXISTS t",
        "CREATE TABLE u LIKE t",
        "GRANT ALL ON t TO a");
    assertEffect(
        "ALTER [db.t]",
        "ALTER IGNORE TABLE t ADD UNIQUE (a)",
        "ALTER TABLE t ADD KEY (a), MODIFY a TINYINT",
        "ALTER TABLE t ADD CONSTRAINT FOREIGN KEY (a) REFERENCES u (a)",
        "ALTER TABLE t ADD CONSTRAINT f FOREIGN KEY (a) REFERENCES u (a)",
        "ALTER TABLE t ENGINE = BLACKHOLE",
        "ALTER TABLE t TRUNCATE PARTITION p",
        "REPAIR TABLE t",
        "CREATE OR REPLACE TABLE t (a INT, b INT)");
    assertEffect(
        "ALTER [x.u, db.t]",
        "ALTER TABLE x.u EXCHANGE PARTITION p WITH TABLE t",
        "DROP TABLE IF EXISTS x.u, t",
        "RENAME TABLE x.u TO t");
    assertEffect("DROP_DATABASE [db.x]", "DROP SCHEMA IF EXISTS x", "CREATE OR REPLACE DATABASE x");
    assertEffect("WRITE []", "SELECT `db`.`f`()", "CREATE TABLE u SELECT f()");
    assertEffect("UNKNOWN []", "IMPORT TABLE FROM 'a'", "CREATE GADGET g", "TRUNCATE gr\uFFFDn");
  }
}
