module host {
  requires java.sql;
}
