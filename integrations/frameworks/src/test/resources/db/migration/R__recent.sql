CREATE OR REPLACE VIEW recent AS SELECT id, title FROM paper WHERE year >= ${since};
