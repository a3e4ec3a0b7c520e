package io.phenixdb.sqltests.generator;

/** The parts of the generator, which call each other. */
record Grammar(Draw draw, Schema schema) {
  Values values() {
    return new Values(this, draw);
  }

  Conditions conditions() {
    return new Conditions(this, draw);
  }

  Sources sources() {
    return new Sources(this, draw);
  }

  Selects selects() {
    return new Selects(this, draw);
  }

  Queries queries() {
    return new Queries(this, draw);
  }
}
