package io.phenixdb.sqltests.overlap;

import java.util.List;

/**
 * Objects that statements need, and the queries that show their state. Each line is a statement.
 */
enum Fixture {
  TABLE(
      """
      CREATE DOMAIN amount AS INT
      CREATE TABLE t (id INT PRIMARY KEY, a amount, b INT, c INT)
      INSERT INTO t VALUES (1, 10, 1, 1), (2, 20, 2, 2), (3, 30, 3, 3)
      """,
      """
      SELECT * FROM t
      SELECT id FROM t WHERE b = 1
      SHOW CREATE TABLE t
      SHOW CREATE DOMAIN amount
      SELECT table_name, table_type, remarks FROM sys.tables WHERE schema_name = 's'
      SELECT index_name, table_name FROM sys.indexes WHERE schema_name = 's'
      """),
  INDEX("CREATE INDEX old_index ON t (c)", "SELECT id FROM t WHERE c = 2"),
  NEW_NAME("", "SELECT * FROM n"),
  PARENT(
      """
      CREATE TABLE parent (id INT PRIMARY KEY)
      INSERT INTO parent VALUES (1), (2), (3)
      """,
      "SELECT * FROM parent"),
  CHILD(
      "CREATE TABLE child (id INT PRIMARY KEY, t_id INT REFERENCES t ON DELETE CASCADE)",
      "SELECT * FROM child"),
  PARTITIONS(
      """
      CREATE TABLE p (id INT PRIMARY KEY, a amount, b INT, c INT) PARTITION BY RANGE (id)
      CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (100) TO (200)
      INSERT INTO p VALUES (100, 1, 1, 1)
      """,
      """
      SELECT * FROM p
      SELECT * FROM p1
      """),
  MATERIALIZED("CREATE MATERIALIZED VIEW m AS SELECT id, b FROM t WITH NO DATA", "SELECT * FROM m"),
  FUNCTION(
      "CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.a := 77; RETURN NEW; END'",
      "SELECT trigger_name FROM information_schema.triggers"),
  ENUMERATION("CREATE TYPE mood AS ENUM ('ok')", "SHOW CREATE TYPE mood"),
  ROLES(
      """
      DROP ROLE IF EXISTS clerk
      CREATE ROLE clerk
      GRANT payroll TO clerk
      GRANT INSERT ON t TO payroll
      """,
      """
      SELECT role_name, member_of FROM sys.roles
      SELECT grantee, object_name, privilege FROM sys.privileges WHERE schema_name = 's'
      SELECT policyname FROM pg_policies
      """);

  private final String setup;
  private final String probes;

  Fixture(String setup, String probes) {
    this.setup = setup;
    this.probes = probes;
  }

  List<String> setup() {
    return setup.lines().toList();
  }

  List<String> probes() {
    return probes.lines().toList();
  }
}
