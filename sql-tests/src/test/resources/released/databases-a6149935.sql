-- A server of release a6149935 ran this script to make databases-a6149935.zip. Its master key was
-- QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=. Each database had one session, and the last COMMIT
-- failed with 40001 after it had changed the roles of shop.
\connect postgres
ALTER SYSTEM SET lock_timeout = '9s';
CREATE ROLE payroll;
CREATE ROLE auditor;
CREATE ROLE ann LOGIN IN ROLE payroll;
CREATE ROLE clerk LOGIN CREATEDB IN ROLE payroll, auditor;
CREATE DATABASE shop;
CREATE TABLE note (words TEXT);
INSERT INTO note VALUES ('main');
GRANT SELECT ON note TO auditor;
\connect shop
ALTER SYSTEM SET statement_timeout = '8min';
CREATE TABLE salary (amount INT);
INSERT INTO salary VALUES (1), (2);
GRANT SELECT ON salary TO payroll;
CREATE TABLE own (tenant TEXT);
INSERT INTO own VALUES ('ann'), ('clerk');
ALTER TABLE own ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON own USING (tenant = current_user);
GRANT SELECT ON own TO ann, clerk;
\connect postgres
CREATE DATABASE twin TEMPLATE shop;
BEGIN;
GRANT INSERT ON note TO clerk;
\connect shop
BEGIN;
REVOKE payroll FROM clerk;
ALTER ROLE clerk NOCREATEDB CONNECTION LIMIT 3;
COMMIT;
