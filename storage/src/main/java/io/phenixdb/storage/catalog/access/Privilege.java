package io.phenixdb.storage.catalog.access;

/** A privilege on an object. Its names are stored in the log and the manifest. */
public enum Privilege {
  /** Reading rows of a table or view, or patterns of a graph. */
  SELECT,
  /** Adding rows. */
  INSERT,
  /** Changing rows. */
  UPDATE,
  /** Removing rows. */
  DELETE,
  /** Emptying a table. */
  TRUNCATE,
  /** Declaring a foreign key that refers to a table. */
  REFERENCES,
  /** Reaching the objects of a schema, or drawing from a sequence. */
  USAGE,
  /** Creating objects in a schema. */
  CREATE,
  /** Calling a function or procedure. */
  EXECUTE,
  /** Creating temporary objects in the database. */
  TEMPORARY,
  /** Beginning a session in the database. */
  CONNECT
}
