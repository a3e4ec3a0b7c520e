CREATE TABLE note (id SERIAL PRIMARY KEY, words VARCHAR);
INSERT INTO note (words) VALUES ('seed');
